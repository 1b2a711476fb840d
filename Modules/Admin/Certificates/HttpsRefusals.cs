namespace Modules.Admin;

internal static class HttpsRefusals
{
    public static readonly Refusal TooLarge = new(
        "https.too-large",
        "文件太大或太多。证书只有几十 KB，请只选证书、私钥或下载的那个 zip。",
        "These files are too large or too many. Choose only the certificate and its key, or the zip that you downloaded.",
        400
    );

    public static readonly Refusal Zip = new(
        "https.zip",
        "这个 zip 已损坏或带有密码。请先解压，再选里面的文件。",
        "This zip is damaged or has a password. Unpack it, and choose the files in it.",
        400
    );

    public static readonly Refusal Damaged = new(
        "https.damaged",
        "证书或私钥文件不完整，读不出来。请重新下载。",
        "The certificate or its key is damaged and can't be read. Download it again.",
        400
    );

    public static readonly Refusal Jks = new(
        "https.jks",
        "不支持 JKS 格式。请改为下载 Nginx（PEM）或 IIS（PFX）格式。",
        "JKS files are not supported. Download the certificate for Nginx (PEM) or IIS (PFX) instead.",
        400
    );

    public static readonly Refusal Sm2 = new(
        "https.national-algorithm",
        "这是国密（SM2）证书，普通浏览器打不开。请申请 RSA 或 ECC 证书。",
        "This is an SM2 certificate, which ordinary browsers can't open. Apply for an RSA or ECC one.",
        400
    );

    public static readonly Refusal Password = new(
        "https.password",
        "密码没有填或者不对。请填写证书密码，或把 pfx-password.txt、keystorePass.txt 一起选上。",
        "The password is missing or wrong. Type it, or choose pfx-password.txt or keystorePass.txt as well.",
        400
    );

    public static readonly Refusal OldEncryption = new(
        "https.old-encryption",
        "私钥用旧式方法加了密。请改用 PFX 格式，或先运行 openssl pkey -in old.key -out new.key 解密。",
        "The key is encrypted in an old way. Use the PFX instead, or run openssl pkey -in old.key -out new.key first.",
        400
    );

    public static readonly Refusal KeyKind = new(
        "https.key-kind",
        "私钥已损坏，或者不是 RSA、ECC 私钥。请重新下载。",
        "The private key is damaged, or is neither RSA nor ECC. Download it again.",
        400
    );

    public static readonly Refusal NoCertificate = new(
        "https.no-certificate",
        "这些文件里没有证书。请选下载的 zip、PFX 文件，或同时选证书（.pem、.crt）和私钥（.key）。",
        "There is no certificate in these files. Choose the zip, the PFX, or both the .pem or .crt and the .key.",
        400
    );

    public static readonly Refusal NoKey = new(
        "https.no-key",
        "缺少私钥。请把 .key 文件一起选上；如果申请时自己生成了 CSR，私钥在生成它的电脑上。",
        "The private key is missing. Choose the .key file as well. If you made the CSR, the key is where you made it.",
        400
    );

    public static readonly Refusal OtherKey = new(
        "https.other-key",
        "私钥和证书不匹配。请使用同一次下载的文件。",
        "The private key does not match the certificate. Use the files of one download.",
        400
    );

    public static readonly Refusal Weak = new(
        "https.weak",
        "浏览器不接受这张证书的算法。密钥须为 RSA 2048 位以上或 ECC P-256、P-384，签名不能用 SHA-1。",
        "Browsers refuse this certificate. It needs RSA of 2048 bits or more, P-256 or P-384, and no SHA-1 signature.",
        400
    );

    public static readonly Refusal Purpose = new(
        "https.purpose",
        "这张证书不是给网站用的。请申请 SSL 服务器证书。",
        "This certificate is not for websites. Apply for an SSL server certificate.",
        400
    );

    public static readonly Refusal Expired = new(
        "https.expired",
        "证书已过期，请续期后重新下载。",
        "The certificate has expired. Renew it, and download it again.",
        400
    );

    public static readonly Refusal Early = new(
        "https.early",
        "证书还没有生效。请到时再上传，或检查服务器的时间。",
        "The certificate is not valid yet. Upload it later, or check the server's clock.",
        400
    );

    public static readonly Refusal SelfSigned = new(
        "https.self-signed",
        "这是自签名证书，所有人都会看到浏览器的警告。请使用证书机构签发的证书。",
        "This certificate is self-signed, so everybody's browser would warn. Use one from a certificate authority.",
        400
    );

    public static readonly Refusal Chain = new(
        "https.chain",
        "证书链不完整或不匹配，手机会打不开。请把中间证书（文件名带 chain 或 bundle）一起选上。",
        "The chain is incomplete or wrong, so phones would refuse it. Add the intermediate certificate (chain or bundle).",
        400
    );

    public static readonly Refusal ChainExpired = new(
        "https.chain-expired",
        "证书链里的中间证书不在有效期内。请重新下载。",
        "An intermediate certificate of the chain has expired or is not valid yet. Download the files again.",
        400
    );

    public static readonly Refusal NoName = new(
        "https.no-name",
        "证书里没有写域名（SAN），浏览器不会接受。请重新申请。",
        "The certificate lists no host name (SAN), so browsers refuse it. Apply for a new one.",
        400
    );

    public static readonly Refusal Name = new(
        "https.name",
        "证书的域名和本系统的地址不一致。",
        "The certificate is for another name than the hub's address.",
        400
    );

    public static readonly Refusal OnServer = new(
        "https.on-server",
        "证书已在服务器上用 Tls:Certificate 指定，请在那里更换文件。",
        "The certificate is set on the server, by Tls:Certificate. Replace its files there."
    );

    public static readonly Refusal Proxy = new(
        "https.proxy",
        "本系统在反向代理后面，请把证书装在代理上。",
        "The hub is behind a proxy. Install the certificate there."
    );
}

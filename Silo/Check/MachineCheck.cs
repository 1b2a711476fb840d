using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging.Abstractions;
using Modules.Admin;
using Platform.Core;
using Platform.Sockets;
using Platform.Storage;
using Silo.Commands;
using Silo.Hosting;
using Web.Live;

namespace Silo.Check;

/// <summary>
/// What <c>check</c> finds out without asking another machine. It leaves nothing behind, because it may run as another
/// user than the hub.
/// </summary>
internal static class MachineCheck
{
    private const long Megabyte = 1 << 20;
    private const int DiskFullPercent = 85;

    /// <param name="freeMegabytes">Below this the hub refuses uploads.</param>
    public static Finding Folder(string data, int freeMegabytes)
    {
        Bilingual subject = new("数据目录", "folder");
        var (wanted, there) = (Path.GetFullPath(data), Existing(data));
        try
        {
            File.Create(Path.Combine(there, $".probe-{Guid.NewGuid():N}"), 1, FileOptions.DeleteOnClose).Dispose();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return Finding.Fail(
                subject,
                new(
                    $"用户 {Environment.UserName} 无法写入 {wanted}",
                    $"{wanted} cannot be written by the user {Environment.UserName}"
                ),
                new(
                    "请把目录的属主改为运行 Hub 的用户，或用 Data 指定其他目录",
                    "give the folder to the user that runs the hub, or set Data to another"
                )
            );
        }

        if (DiskSpace.From(there) is not { } disk)
        {
            return Finding.Warn(
                subject,
                new($"无法得知 {wanted} 的剩余空间", $"the free space of {wanted} is unknown"),
                new("请把 Data 设为本地磁盘上的目录", "set Data to a folder on a local disk")
            );
        }

        Bilingual state = new(
            $"{wanted} {(there == wanted ? "可以写入" : "将自动创建")}；剩余 {disk.Free / Megabyte} MB",
            $"{wanted} {(there == wanted ? "can be written" : "will be made")}; {disk.Free / Megabyte} MB are free"
        );
        return disk.Free < freeMegabytes * Megabyte
                ? Finding.Fail(
                    subject,
                    state,
                    new(
                        $"请腾出空间：不足 {freeMegabytes} MB 时无法上传（Uploads:FreeMegabytes）",
                        $"make room: uploads are refused below {freeMegabytes} MB (Uploads:FreeMegabytes)"
                    )
                )
            : disk.Free * 100.0 / disk.Total < 100 - DiskFullPercent
                ? Finding.Warn(
                    subject,
                    state,
                    new(
                        $"请腾出空间：磁盘使用率已超过 {DiskFullPercent}%",
                        $"make room: the disk is over {DiskFullPercent} % full"
                    )
                )
            : Finding.Ok(subject, state);
    }

    /// <summary>The folder or, before it is made, the nearest above it.</summary>
    public static string Existing(string folder) =>
        Path.GetFullPath(folder) is var full && !Path.Exists(full) && Path.GetDirectoryName(full) is { } above
            ? Existing(above)
            : full;

    public static IEnumerable<Finding> Ports(RunSettings settings)
    {
        yield return Port(settings.Listen, settings.Port, "Listen", "Port");
        if (settings.Cluster.Join && settings.Roles.HasFlag(Roles.Silo))
        {
            yield return Port(
                settings.Cluster.Advertise,
                settings.Cluster.SiloPort,
                "ClusterAddress",
                "ClusterSiloPort"
            );
            yield return Port(
                settings.Cluster.Advertise,
                settings.Cluster.GatewayPort,
                "ClusterAddress",
                "ClusterGatewayPort"
            );
        }
    }

    public static Finding IoUring(LiveOptions options) =>
        Finding.Ok(
            new("io_uring", "io_uring"),
            !options.IoUring ? new("未启用：Live:IoUring 已设为 false", "off: Live:IoUring is false")
                : IoUringProbe.Works ? new("已启用：实时消息成批发送", "on: frames are sent in batches")
                : new(
                    "未启用：操作系统不支持或不允许，实时消息逐条发送",
                    "off: this system lacks or forbids it, so frames are sent one by one"
                )
        );

    /// <summary>Whether people can get to the hub and sign in.</summary>
    public static Finding Address(RunSettings settings, bool hasUploadedCertificate)
    {
        Bilingual subject = new("访问地址", "address");
        var (url, speaksTls) = (settings.Url, settings.Certificate is not null || hasUploadedCertificate);
        return url is null && IPAddress.IsLoopback(settings.Listen)
                ? Finding.Warn(
                    subject,
                    new(
                        "只有本机能打开 Hub，经代理访问时无法登录",
                        "only this machine can open the hub, and behind a proxy nobody can sign in"
                    ),
                    new(
                        "请把 Url 设为大家访问的地址，把 Proxies 设为代理的地址",
                        "set Url to the address that people open, and Proxies to the proxy's"
                    )
                )
            : settings.HasPlainProxy
                ? Finding.Fail(
                    subject,
                    new($"密码会明文传送到 {url}", $"passwords reach {url} unencrypted"),
                    new(
                        "请为代理配置证书，并让 Url 以 https:// 开头；或设置 PlainHttp=true",
                        "give the proxy a certificate and begin Url with https://, or set PlainHttp=true"
                    )
                )
            : settings.PlainHttp && !speaksTls
                ? Finding.Warn(
                    subject,
                    new(
                        "设置了 PlainHttp，密码和会议内容会明文传送",
                        "PlainHttp is set, so passwords and meetings travel unencrypted"
                    ),
                    new("请去掉 PlainHttp", "remove PlainHttp")
                )
            : url is null && settings.Proxies.Count > 0
                ? Finding.Warn(
                    subject,
                    new("经代理访问时无法登录", "behind a proxy nobody can sign in"),
                    new("请把 Url 设为大家访问的地址", "set Url to the address that people open")
                )
            : url is null
                ? Finding.Ok(
                    subject,
                    new(
                        "消息里的链接和二维码用同一个 HTTPS 地址",
                        "links in messages lead to the same HTTPS address as QR codes"
                    )
                )
            : url.Scheme == Uri.UriSchemeHttp && settings.RequiresHttps && !speaksTls
                ? Finding.Ok(subject, new($"大家通过 {settings.Address} 访问", $"people open {settings.Address}"))
            : url.Scheme == Uri.UriSchemeHttp && hasUploadedCertificate
                ? Finding.Warn(
                    subject,
                    new($"链接先指向 {url}，再跳转到 HTTPS", $"links lead to {url}, and from there to HTTPS"),
                    new($"请把 Url 设为 https://{url.Host}:{url.Port}", $"set Url to https://{url.Host}:{url.Port}")
                )
            : url.Scheme == Uri.UriSchemeHttp && speaksTls
                ? Finding.Fail(
                    subject,
                    new($"访问地址是 {url}，但 Hub 使用的是 HTTPS", $"people open {url}, but the hub speaks HTTPS"),
                    new("请让 Url 以 https:// 开头", "begin Url with https://")
                )
            : url.Scheme == Uri.UriSchemeHttp && !url.IsLoopback
                ? Finding.Warn(
                    subject,
                    new($"密码会明文传送到 {url}", $"passwords reach {url} unencrypted"),
                    new(
                        "请在 /admin/https 上传证书，或使用带 TLS 的反向代理，或设置 Tls:Certificate 和 Tls:Key",
                        "upload a certificate at /admin/https, put a proxy with TLS before the hub, or set Tls:Certificate and Tls:Key"
                    )
                )
            : url.Scheme == Uri.UriSchemeHttps && !speaksTls && settings.Proxies.Count == 0
                ? Finding.Warn(
                    subject,
                    new(
                        "所有人都会被当作来自代理，共用一个地址的限额",
                        "everybody will seem to come from the proxy, and share the limits of one address"
                    ),
                    new("请把 Proxies 设为代理的地址", "set Proxies to the proxy's address")
                )
            : Finding.Ok(subject, new($"大家通过 {url} 访问", $"people open {url}"));
    }

    public static Finding Certificate(RunSettings settings, TimeProvider clock)
    {
        Bilingual subject = new("证书", "certificate");
        if (settings.Certificate is null)
        {
            return settings.Url?.Scheme == Uri.UriSchemeHttps || !settings.Roles.HasFlag(Roles.Web)
                ? Finding.Ok(
                    subject,
                    new("没有证书：HTTPS 由代理或 Web 节点提供", "none: HTTPS is left to a proxy or a web node")
                )
                : Finding.Warn(
                    subject,
                    new("没有证书：Hub 只提供 HTTP", "none: the hub speaks plain HTTP"),
                    new("请在代理上开通 HTTPS", "have the proxy serve HTTPS")
                );
        }

        try
        {
            var own = new ServerCertificate(settings.Certificate, settings.Key, clock)
                .Current(NullLogger.Instance)
                .TargetCertificate;
            return NameAndDates(own, settings.Url, clock);
        }
        catch (Exception fault) when (fault is CommandException or CryptographicException)
        {
            return Finding.Fail(
                subject,
                new($"无法读取证书 {settings.Certificate} 或它的私钥，或者两者不配套", fault.Message),
                new(
                    "Tls:Certificate 和 Tls:Key 须指向 PEM 文件，且运行 Hub 的用户有权读取",
                    "Tls:Certificate and Tls:Key name PEM files that the hub's user may read"
                )
            );
        }
    }

    public static Finding NameAndDates(X509Certificate2 own, Uri? url, TimeProvider clock)
    {
        Bilingual subject = new("证书", "certificate");
        var (from, until, now) = (
            new DateTimeOffset(own.NotBefore).ToUniversalTime(),
            new DateTimeOffset(own.NotAfter).ToUniversalTime(),
            clock.GetUtcNow()
        );
        var warning = CertificateWatch.WarningFor(until - from);
        Bilingual state = new(
            $"{own.Subject}，有效期至 {until:yyyy-MM-dd}",
            $"{own.Subject}, valid until {until:yyyy-MM-dd}"
        );
        return now > until
                ? Finding.Fail(
                    subject,
                    new($"已于 {until:yyyy-MM-dd} 过期", $"it expired on {until:yyyy-MM-dd}"),
                    new("请续期；更换证书不用重启", "renew it; the hub takes the new one without a restart")
                )
            : now < from
                ? Finding.Fail(
                    subject,
                    new(
                        $"要到 {from:yyyy-MM-dd HH:mm} UTC 才生效",
                        $"it is valid only from {from:yyyy-MM-dd HH:mm} UTC"
                    ),
                    new("请检查本机的时钟", "look at this machine's clock")
                )
            : url is not null && !own.MatchesHostname(url.IdnHost)
                ? Finding.Fail(
                    subject,
                    new($"不是签发给 {url.IdnHost} 的", $"it is not made out to {url.IdnHost}"),
                    new("请为这个域名申请证书，或改正 Url", "get one for that name, or correct Url")
                )
            : until - now < warning
                ? Finding.Warn(
                    subject,
                    state,
                    new(
                        $"请续期：有效期已不足 {Math.Ceiling(warning.TotalDays)} 天",
                        $"renew it: it has under {Math.Ceiling(warning.TotalDays)} days left"
                    )
                )
            : Finding.Ok(subject, state);
    }

    private static Finding Port(IPAddress address, int port, string addressKey, string portKey)
    {
        Bilingual subject = new("端口", "port");
        var place = new IPEndPoint(address, port);
        try
        {
            using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(place);
            return Finding.Ok(subject, new($"{place} 可以使用", $"{place} is free"));
        }
        catch (SocketException fault)
        {
            return fault.SocketErrorCode switch
            {
                SocketError.AddressAlreadyInUse => Finding.Fail(
                    subject,
                    new($"{place} 已被占用", $"{place} is taken"),
                    new(
                        $"如果不是正在运行的 Hub 自己占用，请停止占用它的程序，或更换 {portKey}",
                        $"unless this hub is running there now, stop the program that has it or set {portKey} to another"
                    )
                ),
                SocketError.AccessDenied => Finding.Fail(
                    subject,
                    new($"当前用户无权监听 {place}", $"this user may not open {place}"),
                    new(
                        $"请把 {portKey} 设为 1024 或以上，或参照 hub.service 授予 CAP_NET_BIND_SERVICE",
                        $"set {portKey} to 1024 or more, or grant CAP_NET_BIND_SERVICE as hub.service does"
                    )
                ),
                _ => Finding.Fail(
                    subject,
                    new($"{address} 不是本机的地址", $"{address} is not an address of this machine"),
                    new($"请改正 {addressKey}", $"correct {addressKey}")
                ),
            };
        }
    }
}

using Amazon.Runtime;

namespace Platform.Core;

/// <summary>Says why a call to a bucket failed, without any secret.</summary>
internal static class BucketFaults
{
    public static readonly Bilingual NoSuchKey = new("存储桶拒绝了请求：NoSuchKey", "the bucket refuses: NoSuchKey");

    public static Bilingual Explain(Exception fault, bool timedOut)
    {
        if (fault is AmazonServiceException { StatusCode: > 0 } refused)
        {
            var code =
                $"{(int)refused.StatusCode} {refused.ErrorCode}"
                + (string.IsNullOrEmpty(refused.RequestId) ? "" : $", request {refused.RequestId}");
            var (zh, en) = AdviceFor(refused.ErrorCode);
            return new($"存储桶拒绝了请求：{code}{zh}", $"the bucket refuses: {code}{en}");
        }

        var cause = fault.GetBaseException().Message;
        return timedOut
            ? new("存储桶没有响应", "the bucket does not answer")
            : new($"连不上存储桶：{cause}", $"the bucket cannot be reached: {cause}");
    }

    // Most codes explain themselves in English.
    private static (string Zh, string En) AdviceFor(string? code) =>
        code switch
        {
            "PublicEndpointForbidden" => (
                "。这个账号不能使用 OSS 的外网地址：请把 Endpoint 改为内网地址（-internal），或改为绑定到存储桶的域名并设置 OwnDomain=true",
                ". This account may not use the public address of OSS: set Endpoint to the -internal one, or to a domain bound to the bucket with OwnDomain=true"
            ),
            "SignatureDoesNotMatch" => ("。请检查 Secret 和 Region", ""),
            "InvalidAccessKeyId" => ("。请检查 KeyId", ""),
            "NoSuchBucket" => ("。没有这个存储桶，请检查 Bucket", ""),
            "AccessDenied" => ("。请检查访问密钥的权限", ""),
            _ => ("", ""),
        };
}

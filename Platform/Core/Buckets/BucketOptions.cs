using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>An S3-compatible bucket for media; from the configuration's section <c>S3</c>.</summary>
[Section("S3", Applies.OnServer)]
public sealed partial class BucketOptions : IChannelSettings
{
    /// <summary>The service's address, without the bucket's name.</summary>
    public Uri? Endpoint { get; set; }

    public string Bucket { get; set; } = "";

    /// <summary>The folder within the bucket.</summary>
    public string Prefix { get; set; } = "media";

    /// <summary>It is part of each signature.</summary>
    public string Region { get; set; } = "us-east-1";

    public string KeyId { get; set; } = "";

    public string Secret { get; set; } = "";

    /// <summary>The bucket's name goes into the path instead of the host name. OSS and COS refuse that.</summary>
    public bool PathStyle { get; set; }

    /// <summary><see cref="Endpoint"/> is a domain bound to the bucket, so the bucket's name is not added to it.</summary>
    public bool OwnDomain { get; set; }

    /// <summary>False: new media stay in the hub, and what lies in the bucket is still served.</summary>
    [Applies(Applies.AtOnce)]
    public bool Uploads { get; set; } = true;

    /// <summary>
    /// For so many days a backup keeps the objects that it refers to from being deleted, and a daily one until it is
    /// rotated away. 0: backups keep nothing.
    /// </summary>
    [Between(0, 3660)]
    public int BackupDays { get; set; } = 7;

    public bool IsOn => Endpoint is not null;

    /// <summary>What every key begins with.</summary>
    public string Folder => Prefix.Trim('/') is { Length: > 0 } folder ? $"{folder}/" : "";

    IEnumerable<Bilingual> IChannelSettings.Faults(string name)
    {
        var faults = SettingFaults
            .Missing(
                name,
                (nameof(Endpoint), IsOn),
                (nameof(Bucket), Bucket.Length > 0),
                (nameof(KeyId), KeyId.Length > 0),
                (nameof(Secret), Secret.Length > 0)
            )
            .ToList();
        if (Endpoint is not (null or { Scheme: "http" or "https", PathAndQuery: "/", UserInfo: "" }))
        {
            faults.Add(
                new Bilingual(
                    $"{name}:Endpoint 不能带路径，应形如 https://cos.ap-beijing.myqcloud.com",
                    $"{name}:Endpoint takes an address without a path, such as https://cos.ap-beijing.myqcloud.com"
                )
            );
        }
        else if (
            !PathStyle
            && !OwnDomain
            && Bucket.Length > 0
            && Endpoint?.Host.StartsWith($"{Bucket}.", StringComparison.Ordinal) == true
        )
        {
            faults.Add(
                new Bilingual(
                    $"{name}:Endpoint 以存储桶名称开头：请去掉，Hub 会自动加上",
                    $"{name}:Endpoint begins with the bucket's name: leave that out, and the hub adds it"
                )
            );
        }

        if (Bucket.Length > 0 && !BucketName().IsMatch(Bucket))
        {
            faults.Add(
                new Bilingual(
                    $"{name}:Bucket 只填存储桶名称，可含小写字母、数字、连字符和点",
                    $"{name}:Bucket takes the bucket's name alone: small letters, digits, hyphens and dots"
                )
            );
        }

        if (!FolderName().IsMatch(Folder))
        {
            faults.Add(
                new Bilingual(
                    $"{name}:Prefix 只能含字母、数字、连字符和下划线，各级之间用斜杠分隔",
                    $"{name}:Prefix takes letters, digits, hyphens and underscores, with slashes between"
                )
            );
        }

        return faults;
    }

    [GeneratedRegex("^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$")]
    private static partial Regex BucketName();

    [GeneratedRegex("^([A-Za-z0-9_-]+/)*$")]
    private static partial Regex FolderName();
}

namespace Modules.Admin;

/// <summary>
/// Where an encrypted copy of each daily backup goes: a folder, or a bucket with the settings of <see cref="BucketOptions"/>.
/// </summary>
[Section("Offsite", Applies.OnServer)]
public sealed class OffsiteOptions : IChannelSettings
{
    /// <summary>On a second disk or a network share. It has to exist.</summary>
    public string Folder { get; set; } = "";

    public Uri? Endpoint { get; set; }

    public string Bucket { get; set; } = "";

    public string Prefix { get; set; } = "backups";

    public string Region { get; set; } = "us-east-1";

    public string KeyId { get; set; } = "";

    public string Secret { get; set; } = "";

    public bool PathStyle { get; set; }

    public bool OwnDomain { get; set; }

    public bool IsOn => Folder.Length > 0 || Endpoint is not null;

    /// <summary>As operators are shown it.</summary>
    public string Place =>
        Folder.Length > 0 ? Path.GetFullPath(Folder) : $"{Endpoint?.Authority}/{Bucket}/{Prefix.Trim('/')}";

    internal BucketOptions ToBucket() =>
        new()
        {
            Endpoint = Endpoint,
            Bucket = Bucket,
            Prefix = Prefix,
            Region = Region,
            KeyId = KeyId,
            Secret = Secret,
            PathStyle = PathStyle,
            OwnDomain = OwnDomain,
        };

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        Folder.Length > 0 && Endpoint is not null
            ?
            [
                new Bilingual(
                    $"{name}:Folder 和 {name}:Endpoint 只能设置一个",
                    $"set either {name}:Folder or {name}:Endpoint, not both"
                ),
            ]
            : ((IChannelSettings)ToBucket()).Faults(name);
}

using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>The backups that the hub makes by itself; from the configuration's section <c>Backups</c>.</summary>
[Section("Backups", Applies.AtOnce)]
public sealed class BackupOptions : IChannelSettings
{
    /// <summary>Null: on, except in a demo that has neither a <see cref="Folder"/> nor an off-site place.</summary>
    public bool? Daily { get; set; }

    /// <summary>Empty: <c>daily-backups</c> in the data folder.</summary>
    [Applies(Applies.OnServer)]
    public string Folder { get; set; } = "";

    /// <summary>In the hub's calendar. The default comes before retention's run.</summary>
    public TimeOnly At { get; set; } = new(2, 0);

    /// <summary>How many files stay.</summary>
    [Between(1, 366)]
    public int Keep { get; set; } = 7;

    /// <summary>What a backup leaves free on its disk. The default is above the reserve at which uploads stop.</summary>
    public int FreeMegabytes { get; set; } = 2048;

    /// <summary>Each daily file holds all media again, instead of sharing them with the others.</summary>
    public bool SelfContained { get; set; }

    /// <summary>Operators keep a copy off the disk in a way that the hub cannot see, so it stops asking for one.</summary>
    public bool CopiedElsewhere { get; set; }

    /// <summary>The key, as it stands in <c>hub.key</c>. Empty: the hub's own.</summary>
    [Applies(Applies.OnServer)]
    public string Secret { get; set; } = "";

    /// <summary>Null where <see cref="Secret"/> names none.</summary>
    public BackupKey? Key() => BackupKey.Parse(Secret);

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        Secret.Length > 0 && Key() is null
            ?
            [
                new Bilingual(
                    $"{name}:Secret 不是密钥；请用 hub backup-key 生成",
                    $"{name}:Secret is not a key; make one with: hub backup-key"
                ),
            ]
            : [];
}

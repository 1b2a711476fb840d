using System.Data.Common;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Silo.Settings;

namespace Silo.Commands;

/// <summary>Finds backups and their key by the settings alone, since the database may be gone.</summary>
internal sealed class BackupPlaces(ServerSettings? server, string data, string? keyFile) : IDisposable
{
    private readonly BackupOptions _options = SettingLayers.Get<BackupOptions>(server);

    private BackupKey? _active;

    public Offsite Offsite { get; } =
        new(Options.Create(SettingLayers.Get<OffsiteOptions>(server)), ProcessClock.Current);

    public Spool Spool { get; } = new(data);

    public string Folder => BackupPlan.FolderOf(_options, data);

    /// <summary>That of <c>--key-file</c>, or else the hub's, or else that of the settings or the data folder.</summary>
    public BackupKey? Key()
    {
        var own = Path.Combine(data, BackupKey.FileName);
        return keyFile is not null
            ? BackupKey.Read(keyFile)
            : _active ?? _options.Key() ?? (File.Exists(own) ? BackupKey.Read(own) : null);
    }

    /// <summary>Takes the key that the hub backs up with, if its database is still there.</summary>
    public async Task RequestHubForKeyAsync(StorageOptions storage, CancellationToken cancellation)
    {
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            _active = database is null ? null : (await KeysOf(database).Active(cancellation))?.Key;
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            // The settings and the data folder are left.
        }
    }

    public BackupKeys KeysOf(HubDatabase database) => new(database, Options.Create(_options));

    /// <summary>Newest first.</summary>
    public List<string> DailyFiles() => BackupFolder.DailyFiles(Folder);

    public OffsiteBackups OpenOffsite()
    {
        if (!Offsite.Settings.IsOn)
        {
            throw new CommandException(
                ExitCode.BadOption,
                "no off-site place is set: give this command Offsite:Folder, or Offsite:Endpoint, Offsite:Bucket, Offsite:KeyId and Offsite:Secret"
            );
        }

        var key = Key()
            ?? throw new BackupException(
                BackupFault.Key,
                "off-site backups are encrypted. Give the saved key with --key-file"
            );
        return Offsite.Open(key, Spool);
    }

    public void Dispose() => Offsite.Dispose();
}

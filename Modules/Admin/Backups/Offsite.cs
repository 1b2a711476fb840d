using Microsoft.Extensions.Options;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>The bucket or folder of off-site backups.</summary>
public sealed class Offsite(IOptions<OffsiteOptions> settings, TimeProvider clock) : IFeature, IProbeable, IDisposable
{
    private Bucket? _bucket;

    public OffsiteOptions Settings => settings.Value;

    bool IProbeable.IsOn => Settings.Endpoint is not null;

    /// <summary>Takes the place of the network.</summary>
    internal HttpMessageHandler? Handler { get; set; }

    private Bucket Bucket => _bucket ??= new Bucket(Options.Create(Settings.ToBucket()), clock) { Handler = Handler };

    public Task<ProbeResult> Probe() => new S3Probe(Bucket).Probe();

    /// <param name="freeMegabytes">What writing into a folder has to leave free.</param>
    public OffsiteBackups Open(BackupKey key, Spool spool, int freeMegabytes = 0) =>
        new(
            Settings.Folder.Length > 0 ? new FolderStore(Settings.Place, freeMegabytes) : new BucketStore(Bucket),
            Settings.Place,
            key,
            spool
        );

    public void Dispose() => _bucket?.Dispose();
}

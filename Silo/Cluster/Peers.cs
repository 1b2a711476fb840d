using System.Collections.Concurrent;
using Platform.Core;
using Platform.Storage;

namespace Silo.Cluster;

/// <summary>
/// How the silos stand with the database, as this one hears twice a second. One that has lost it is cut off only if
/// another has it steadily. If all have lost it, there is nowhere better to go.
/// </summary>
internal sealed class Peers(
    IServiceProvider services,
    IClusterMembershipService membership,
    ILocalSiloDetails own,
    HubDatabase database,
    SpareKeys keys,
    TimeProvider time
) : BackgroundService
{
    public static readonly TimeSpan Period = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan KeyPatience = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<SiloAddress, Reach> _heard = new();

    public bool IsAnySteady => database.Reach == Reach.Steady || _heard.Any(static it => it.Value == Reach.Steady);

    public bool IsOwnCutOff => database.Reach == Reach.Lost && IsAnySteady;

    private PeerClient Client => field ??= new PeerClient(services);

    private IEnumerable<SiloAddress> Others =>
        membership
            .CurrentSnapshot.Members.Values.Where(it =>
                it.Status == SiloStatus.Active && !it.SiloAddress.Equals(own.SiloAddress)
            )
            .Select(static it => it.SiloAddress);

    public bool IsCutOff(SiloAddress silo) =>
        silo.Equals(own.SiloAddress) ? IsOwnCutOff : _heard.GetValueOrDefault(silo) == Reach.Lost && IsAnySteady;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        keys.FetchFromPeers(
            (owner, seal) =>
                Task.WhenAll(Others.Select(silo => Client.At(silo).PutKeyBack(owner, seal))).WaitAsync(KeyPatience)
        );
        return base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            SiloAddress[] others = [.. Others];
            foreach (var gone in _heard.Keys.Except(others))
            {
                _heard.TryRemove(gone, out _);
            }

            await Task.WhenAll([.. others.Select(PollAsync), Task.Delay(Period, time, stoppingToken)])
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task PollAsync(SiloAddress silo)
    {
        try
        {
            _heard[silo] = await Client.At(silo).DatabaseReach(own.SiloAddress, database.Reach).WaitAsync(2 * Period);
        }
        catch (Exception)
        {
            // Whether it lives is for Orleans to find out.
            _heard[silo] = Reach.Unsure;
        }
    }
}

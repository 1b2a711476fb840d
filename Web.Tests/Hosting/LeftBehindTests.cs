using System.Collections.Immutable;
using System.Net;
using Platform.Storage;
using Silo.Cluster;

namespace Web.Tests.Hosting;

public sealed class LeftBehindTests
{
    private static readonly SiloAddress Known = SiloAddress.New(IPAddress.Loopback, 11111, 1);
    private static readonly SiloAddress Newcomer = SiloAddress.New(IPAddress.Loopback, 11112, 2);

    [Theory]
    [InlineData(true, Reach.Steady, Reach.Lost, true)]
    [InlineData(false, Reach.Steady, Reach.Lost, false)]
    [InlineData(true, Reach.Lost, Reach.Lost, false)]
    [InlineData(true, Reach.Unsure, Reach.Lost, false)]
    [InlineData(true, Reach.Steady, Reach.Unsure, false)]
    public void A_silo_ends_only_if_it_has_lost_the_database_and_a_newcomer_has_it(
        bool isNew,
        Reach theirs,
        Reach own,
        bool ends
    )
    {
        var (clock, end) = (new FakeClock(), new End());
        var behind = new LeftBehind(new Membership(), end, clock);

        behind.Hear(isNew ? Newcomer : Known, theirs, own);
        Assert.False(end.HasCome);
        clock.Advance(LeftBehind.Patience);
        behind.Hear(isNew ? Newcomer : Known, theirs, own);

        Assert.Equal(ends, end.HasCome);
    }

    private sealed class End : IFatalErrorHandler
    {
        public bool HasCome { get; private set; }

        public bool IsUnexpected(Exception exception) => true;

        public void OnFatalException(object? sender = null, string? context = null, Exception? exception = null) =>
            HasCome = true;
    }

    private sealed class Membership : IClusterMembershipService
    {
        public ClusterMembershipSnapshot CurrentSnapshot { get; } =
            new(
                ImmutableDictionary<SiloAddress, ClusterMember>.Empty.Add(
                    Known,
                    new(Known, SiloStatus.Active, "known")
                ),
                new MembershipVersion(1)
            );

        public IAsyncEnumerable<ClusterMembershipSnapshot> MembershipUpdates => throw new NotSupportedException();

        public ValueTask Refresh(
            MembershipVersion minimumVersion = default,
            CancellationToken cancellationToken = default
        ) => throw new NotSupportedException();

        public Task<bool> TryKill(SiloAddress siloAddress) => throw new NotSupportedException();
    }
}

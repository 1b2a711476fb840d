using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;

namespace Testing;

public static class VoteStores
{
    /// <summary>For rooms over a <see cref="MemoryHub"/>: the default policy, and no votes.</summary>
    public static IServiceCollection AddNoVotes(this IServiceCollection services) =>
        services.AddSingleton<IVoteStore, NoVotes>();

    /// <summary>Votes are tested over real databases.</summary>
    private sealed class NoVotes : IVoteStore
    {
        public Task<VoteRows> Load(string gathering) => Task.FromResult(new VoteRows([], [], Late: false));

        public Task<MeetingPolicy> Policy(DateTimeOffset heldAt) => Task.FromResult(new MeetingPolicy());

        public Task<bool> IsUnfinished(string election) => Task.FromResult(false);

        public Task<long> LastChange() => Task.FromResult(0L);

        public Task<IReadOnlyList<string>> Lost(GatheringInfo info) => Task.FromResult<IReadOnlyList<string>>([]);
    }
}

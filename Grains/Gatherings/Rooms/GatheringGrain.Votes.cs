using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;

namespace Grains.Gatherings;

/// <summary>Votes run in the room's own turns, so attendance can't change between the gate and the opening.</summary>
internal sealed partial class GatheringGrain
{
    private long? _standingsSeen;

    // Resolved on use: most gatherings never vote.
    private VoteClerk Clerk => ServiceProvider.GetRequiredService<VoteClerk>();
    private IVoteStore VoteStore => ServiceProvider.GetRequiredService<IVoteStore>();

    public async Task<VoteAnswer> Conduct(Actor by, VoteOrder order)
    {
        if (_dropped || KnownTo(by) is not { } room)
        {
            return _dropped ? Rulebook.Overtaken : Rulebook.NotFound;
        }

        if (order is OpenVote)
        {
            await ReadVoters(room);
        }

        var draft = room.Begin(Now);
        var answer = await Clerk.Decide(room, draft, by, order);
        room.CheckRecording(draft);
        return await Commit(draft) is { } refusal ? refusal : answer;
    }

    public Task<MeetingVotes?> Votes(Actor by) => Task.FromResult(KnownTo(by)?.VotesFor(by));

    public Task<VoteNames?> VoteNames(Actor by, string vote) => Task.FromResult(KnownTo(by)?.NamesFor(by, vote));

    public async Task<ChairDesk?> ChairDesk(Actor by) =>
        KnownTo(by) is { } room && room.RunsVotes(by) ? await Clerk.Desk(room, Now) : null;

    // A dropped room may hold a result that was never stored.
    private Room? KnownTo(Actor by) => !_dropped && _room?.Knows(by) == true ? _room : null;

    private async Task LoadVotes(Room room, PollRows polls)
    {
        if (room.Charter.Type.Votes())
        {
            room.Votes.Load(await VoteStore.Load(Id), polls);
            await ReadVoters(room);
        }
    }

    private async Task ReadVoters(Room room)
    {
        if (room.TakesVotes)
        {
            room.Votes.Policy = await VoteStore.Policy(room.HeldAt);
            room.Votes.Lost.UnionWith(room.IsOpen ? await VoteStore.Lost(room.Charter) : []);
        }
    }

    /// <summary>Keeps the base on the screens up to date, and notices the end of an election.</summary>
    private async Task FollowVoters(Room room)
    {
        try
        {
            if (room.TakesVotes && journal.IsUp && await VoteStore.LastChange() is var last && last != _standingsSeen)
            {
                await ReadVoters(room);
                _standingsSeen = last;
            }

            if (room.RunningElection is { } election && journal.IsUp && !await VoteStore.IsUnfinished(election))
            {
                room.RunningElection = null;
            }
        }
        catch (DbException)
        {
            // The next beat tries again, and no vote opens without a fresh reading.
        }
    }
}

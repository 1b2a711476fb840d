using Microsoft.Extensions.DependencyInjection;

namespace Grains.Gatherings;

/// <summary>The gathering decides who is in which group, and for how long. Each group is a grain of its own.</summary>
internal sealed partial class GatheringGrain
{
    private Breakouts Breakouts => ServiceProvider.GetRequiredService<Breakouts>();

    public async Task<SplitAnswer> Split(Actor by, SplitRequest request, bool preview)
    {
        if (KnownTo(by) is not { } room)
        {
            return new SplitAnswer(_dropped ? Rulebook.Overtaken : Rulebook.NotFound, []);
        }

        if (room.AskSplit(by, request) is { } wrong)
        {
            return new SplitAnswer(wrong, []);
        }

        var units = request.By == SplitBy.Random ? [] : await Breakouts.Units(room.Charter, request.By!.Value);
        var (refusal, groups) = room.Plan(by, request, units);
        if (refusal is null && !preview)
        {
            var draft = room.Begin(Now);
            refusal = room.Split(by, request, groups, draft) ?? await Commit(draft);
        }

        return new SplitAnswer(refusal, Array.ConvertAll(groups, static it => new GroupSize(it.Name, it.Seats.Length)));
    }

    private async Task LoadGroups(Room room)
    {
        if (room.Proceedings.Split is { } split)
        {
            room.Groups = new GroupBook();
            foreach (var row in await Breakouts.Of(Id, split.Round))
            {
                room.Groups.Add(row.Id, new PlannedGroup(row.Name, row.Unit, GroupSeat.Read(row.Seats)));
            }
        }
    }

    private async ValueTask ReadUnitsOfLatecomers(Room room, RoomCommand[] commands)
    {
        if (room is not { Groups: { } groups, Proceedings.Split.By: not SplitBy.Random and var by })
        {
            return;
        }

        string[] latecomers =
        [
            .. commands.OfType<FindGroup>().Select(static it => it.By.Member).Where(it => groups.GroupOf(it) is null),
        ];
        groups.UnitsOfLatecomers = latecomers.Length == 0 ? [] : await Breakouts.Units(room.Charter, by, latecomers);
    }

    // Not awaited: a group that misses it reads its row again within seconds.
    private void TellGroups(Draft draft)
    {
        foreach (var group in draft.ChangedGroups ?? Enumerable.Empty<string>())
        {
            GrainFactory.Known<IBreakoutGrain>(group).Refresh().Ignore();
        }
    }
}

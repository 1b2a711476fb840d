using Grains.Gatherings;
using Grains.Members;
using Grains.Tests.Support;
using Modules.Dues;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

/// <summary>
/// A committee's branches in the hands of chance: a seed chooses each step on the roster, the tree, meetings and dues. Things are
/// kept in the order in which they came, so that a seed chooses the same again although ids are new each time.
/// </summary>
internal sealed partial class BranchWalk(GrainsOverStorage hub, int seed)
{
    private const string Heading = "所在支部,党小组,姓名,手机号,入党日期";

    private readonly Random _random = new(seed);
    private readonly RosterRoom _room = new(hub);
    private readonly List<DuesUnit> _branches = [];
    private readonly List<string> _rosters = [];
    private readonly List<string> _meetings = [];
    private int _named;

    /// <summary>The kinds of step that were accepted at least once.</summary>
    public HashSet<string> Accepted { get; } = [];

    public (string Name, Func<Task<Refusal?>> Take)[] Steps =>
        [
            ("import", () => Import(NewLine())),
            ("import an old roster", () => Import(Any(_rosters)!)),
            ("import an old roster and a newcomer", () => Import($"{Any(_rosters)}\n{NewLine()}")),
            ("undo an import", UndoImport),
            ("end", async () => (await _room.EndAsync(Above, await Person(), (EndReason)_random.Next(3))).Refusal),
            ("remove", async () => (await _room.RemoveAsync(Above, await Person())).Refusal),
            ("merge people", async () => (await _room.MergeAsync(Above, await Person(), await Person())).Refusal),
            ("edit", Edit),
            ("regroup", Regroup),
            ("correct a branch", CorrectBranch),
            ("undo a change", UndoChange),
            ("undo a change", UndoChange),
            ("merge branches", async () =>
                (await Tree.Merge(Above, Any(_branches[1..])!.Id, new(NewId(), Any(_branches)!.Id))).Refusal
            ),
            ("restore a branch", Restore),
            ("open", Open),
            ("close", Close),
            ("close", Close),
            ("enter a past meeting", EnterPast),
            ("sign", Sign),
            ("void a meeting", () =>
                Dues.Get<MeetingVoids>().Void(Above, Any(_meetings) ?? "", new(NewId(), "记错了"))
            ),
            ("restore a meeting", RestoreMeeting),
            ("pay", Pay),
            ("pay", Pay),
            ("pay", Pay),
            ("void a receipt", VoidReceipt),
            ("wait", Wait),
        ];

    private DuesFixture Dues => _room.Dues;

    private TreeService Tree => Dues.Get<TreeService>();

    private Actor Above => _room.Above;

    private Platform.Storage.Sql Nodes =>
        $"select id from node where path > {Dues.Committee.Node.Path} and path < {Paths.End(Dues.Committee.Node.Path)}";

    public async Task Begin()
    {
        await Dues.SetAsync();
        _branches.Add(Dues.Branch);
        _branches.Add(await Dues.UnitAsync(Dues.Committee, name: "二支部"));
        _branches.Add(await Dues.UnitAsync(Dues.Committee, name: "三支部"));
        Assert.Null(await Import(string.Join('\n', Enumerable.Range(0, 14).Select(_ => NewLine()))));
        await Dues.OnAsync("2026-07-20");
    }

    /// <summary>Answers what it was, and how it ended.</summary>
    public async Task<string> Step((string Name, Func<Task<Refusal?>> Take)[] steps)
    {
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        var (name, take) = steps[_random.Next(steps.Length)];
        var refusal = await take();
        await _room.BillAsync();
        Assert.False(refusal == CommonRefusals.Overtaken || refusal?.Status >= 500, $"{name}: {refusal?.Rule}");
        Accepted.UnionWith(refusal is null ? [name] : []);
        return $"{name} {refusal?.Rule}";
    }

    private T? Any<T>(IReadOnlyList<T> some) => some.Count == 0 ? default : some[_random.Next(some.Count)];

    private async Task<string> AnyOf(Platform.Storage.Sql ids) => Any(await hub.Database.Query<string>(ids)) ?? "";

    private async Task<Actor> Person() =>
        await Dues.ActorAsync(
            await AnyOf($"select id from member where node in ({Nodes}) and joined_on is not null order by joined_on")
        );

    // The day of joining tells who somebody is. Names repeat, and half of the people have no phone.
    private string NewLine()
    {
        var (nth, branch) = (++_named, _random.Next(_branches.Count));
        var group = branch == 2 ? "" : $"{(2 * branch) + _random.Next(1, 3)}";
        var phone = nth % 2 == 0 ? RosterRoom.NewPhone() : "";
        return $"{_branches[branch].Node.Name},{group},林{"安白楚东芳歌海佳康兰明"[nth % 11]},{phone},{new DateOnly(1990, 1, 5).AddMonths(nth):O}";
    }

    private async Task<Refusal?> Import(string lines)
    {
        _rosters.Add(lines);
        var verdict = await _room.CheckAsync($"{Heading}\n{lines}");
        Assert.Empty(verdict.Problems);
        await Dues.Get<RosterWriter>().ImportAsync(verdict.Plan!, new RosterAct(Above.Member));
        foreach (var member in verdict.Plan!.Members)
        {
            await Dues.BaseAsync(await Dues.ActorAsync(member.Id), 500_000, _room.Today.FirstOfMonth());
        }

        return null;
    }

    private async Task<Refusal?> UndoImport()
    {
        var import = await AnyOf(
            $"select id from roster_import where made_by = {Above.Member} order by at desc limit 3"
        );
        return (await Dues.Get<ImportUndo>().Undo(Above, import, new(NewId(), null))).Refusal;
    }

    private async Task<Refusal?> Edit()
    {
        var person = await Person();
        var category = person.Category == Category.Full ? Category.Probationary : Category.Full;
        return (await _room.EditAsync(Above, person.Member, RosterRoom.Edit(category: category))).Refusal;
    }

    private async Task<Refusal?> Regroup()
    {
        var person = await Person();
        var group = await AnyOf(
            $"select id from node where kind = 'Group' and parent in {person.Path.Split('/')} order by name"
        );
        return (await _room.Roster.Group(Above, new(NewId(), [person.Member], group))).Refusal;
    }

    private async Task<Refusal?> CorrectBranch() =>
        (
            await _room.Roster.CorrectBranch(
                Above,
                (await Person()).Member,
                new(NewId(), Any(_branches)!.Id, "录错了", true)
            )
        ).Refusal;

    private async Task<Refusal?> UndoChange()
    {
        var change = await AnyOf(
            $"select id from roster_change where made_by = {Above.Member} and state = 'Done' and parent is null order by at"
        );
        return (await Dues.Get<RosterDecisions>().Undo(Above, change, new(NewId(), null))).Refusal;
    }

    private async Task<Refusal?> Restore()
    {
        var ended = await AnyOf($"{Nodes} and kind = 'Branch' and dissolved_at is not null order by name");
        return (await Dues.Get<NodeRestoring>().Restore(Above, ended, new(NewId(), "合错了"))).Refusal;
    }

    private async Task<GatheringInfo> BuildInfo(GatheringType type)
    {
        var host = await AnyOf($"{Nodes} and kind = 'Branch' and dissolved_at is null order by name");
        return Dues.Get<Summoning>()
            .BuildInfo(Above, (await Dues.Get<IOrganisationStore>().Node(host, default))!, type) with
        {
            Id = Scene.Id("g-"),
            Topic = "例会",
            Subtree = true,
        };
    }

    private async Task<string[]> SomeOf(Platform.Storage.Sql roster) =>
        [
            .. (
                await hub.Database.Query<string>(
                    $"select id from member where id in (select member from ({roster}) r) order by coalesce(joined_on, '')"
                )
            ).Where(_ => _random.Next(4) > 0),
        ];

    private async Task<Refusal?> Open()
    {
        var info = await BuildInfo(GatheringType.Flash);
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        if ((await room.Summon(Above, info, RoomLimits.DefaultLength)).Refusal is { } refusal)
        {
            return refusal;
        }

        _meetings.Add(info.Id);
        foreach (var member in await SomeOf(Rosters.Expected(info)))
        {
            await room.Submit("test", [new MarkOnSite(Above, member, true)]);
            await hub
                .Grains.GetGrain<IMemberGrain>(member)
                .Award([new(member, PointRules.FlashAttended, info.Id, hub.Clock.GetUtcNow())]);
        }

        return null;
    }

    private async Task<Refusal?> Close()
    {
        var open = await hub.Database.Query<string>(
            $"select id from gathering where id in {_meetings.ToArray()} and state = 'Open'"
        );
        foreach (var id in open)
        {
            await hub.Grains.GetGrain<IGatheringGrain>(id).Submit("test", [new Close(Above)]);
        }

        return open.Count > 0 ? null : CommonRefusals.NotFound;
    }

    private async Task<Refusal?> EnterPast()
    {
        var info = await BuildInfo(GatheringType.ThemeDay) with
        {
            OpensAt = hub.Clock.GetUtcNow().AddDays(-_random.Next(1, 30)),
        };
        var present = await SomeOf(await Dues.Get<Summoning>().PastRoster(info));
        var (refusal, entered) = await Dues.Get<BackfillEntries>()
            .Enter(
                Above,
                info.Node,
                new EnterLate(NewId(), info.Type, info.Topic, info.OpensAt.ToUnixTimeMilliseconds(), 60, present)
            );
        _meetings.AddRange(entered?.Meeting is { } id ? [id] : []);
        return refusal;
    }

    private async Task<Refusal?> Sign()
    {
        if (await Dues.Get<GatheringQueries>().Find(Any(_meetings) ?? "") is not { } meeting)
        {
            return CommonRefusals.NotFound;
        }

        // A room whose branch was restored asks for the command again, as after any change of its path.
        var refusal = await Send();
        return refusal == CommonRefusals.Overtaken ? await Send() : refusal;

        async Task<Refusal?> Send() =>
            (
                await Dues.Get<MinutesService>()
                    .Sign(
                        Above,
                        meeting,
                        new SignMinutes(1, "", null, null, Seen: await Dues.Get<RecordCheck>().SeenAsync(meeting, null))
                    )
            ).Refusal;
    }

    private async Task<Refusal?> RestoreMeeting()
    {
        var voided = await AnyOf(
            $"select id from gathering where id in {_meetings.ToArray()} and voided = 1 order by summoned_at"
        );
        return await Dues.Get<MeetingVoids>().Restore(Above, voided, new(NewId()));
    }

    private async Task<Refusal?> Pay()
    {
        var (member, month) = ((await Person()).Member, _room.Today.FirstOfMonth());
        var bill = (await Dues.Get<DuesAccounts>().Load(member, hub.Clock.GetUtcNow()))!.BillUpTo(month);
        return await Dues.Dues.TakeCash(Dues.Committee.Finance, member, new(NewId(), month, bill.Total(), 0, ""));
    }

    /// <summary>Nothing builds on a person's latest receipt, so it can always be voided.</summary>
    private async Task<Refusal?> VoidReceipt()
    {
        var receipt = await AnyOf(
            $"""
            select r.id from dues_receipt r where r.books = {Dues.Committee.Id} and r.number = (
                select max(l.number) from dues_receipt l where l.member = r.member and l.voided_at is null) order by r.number
            """
        );
        if (receipt == "")
        {
            return CommonRefusals.NotFound;
        }

        var changes = await Dues.Get<Receipts>().Void(receipt, hub.Clock.GetUtcNow());
        Assert.Null(changes.Refusal);
        return await Dues.Get<CommandRunner>().Run(changes);
    }

    private async Task<Refusal?> Wait()
    {
        await Close();
        hub.Clock.Advance(TimeSpan.FromDays(_random.Next(1, 10)));
        return null;
    }
}

using Grains.Gatherings;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

/// <summary>The steps that change the participation page, and its comparison with a recount.</summary>
internal sealed partial class BranchWalk
{
    private DuesUnit? _generalBranch;

    public (string Name, Func<Task<Refusal?>> Take)[] ParticipationSteps =>
        [
            .. Steps.Where(static it => it.Name is not ("pay" or "void a receipt")),
            ("hold a session", HoldSession),
            ("hold a session", HoldSession),
            ("enter a past session", () => EnterPastSession(counted: null)),
            ("enter counts without names", () => EnterPastSession(new HeadCount(40, 31, 2))),
            ("correct a mark", CorrectMark),
            ("correct a mark", CorrectMark),
            ("reopen", () => hub.Grains.GetGrain<IGatheringGrain>(_meetings.LastOrDefault() ?? "g-none").Reopen(Above)),
            ("transfer", Transfer),
            ("move a branch", MoveBranch),
        ];

    /// <summary>Reads every row as the page does, and returns the cells that differ from the records.</summary>
    public async Task<List<string>> FaultsOfParticipation()
    {
        await Dues.Get<FigureCounting>().Run(hub.Grains, hub.Clock.Now(), default);
        var (recount, faults) = (await TurnoutRecount.CountAsync(hub.Database), new List<string>());
        var year = Period.From(Cycle.Year, _room.Today);
        var nodes = await hub.Database.Query<NodeRow>(
            $"select id, parent, kind, name, path from node where id = {Dues.Committee.Id} or id in ({Nodes})"
        );
        foreach (var node in nodes)
        {
            var table = await Dues.Get<ParticipationTables>()
                .Read(node, year, MeetingFilter.All, isWhole: false, default);
            Assert.Equal(0, table.Uncounted);
            foreach (var month in year.Parts(Cycle.Month).Where(it => it.First.Month >= 6 && it.First <= _room.Today))
            {
                var (row, cell) = (table.Top, recount.GetValueOrDefault((node.Id, month.Id)) ?? new RecountedCell());
                var line = await Dues.Get<ParticipationSummaries>().Read(node, month, default);
                var shown = (
                    At(row.Meetings),
                    At(row.FromAbove),
                    At(row.Unsigned),
                    At(row.Expected),
                    At(row.Present),
                    line.PeopleExpected,
                    line.PeoplePresent
                );
                var right = (
                    cell.Meetings.Count,
                    cell.FromAbove.Count,
                    cell.Unsigned.Count,
                    cell.Expected,
                    cell.Present,
                    cell.PeopleExpected.Count,
                    cell.PeoplePresent.Count
                );
                faults.AddRange(shown == right ? [] : [$"{node.Name} {month}: {shown} instead of {right}"]);

                int At(int[]? numbers) => numbers?[month.First.Month - 1] ?? 0;
            }
        }

        var top = nodes.Single(it => it.Id == Dues.Committee.Id);
        var reported = (await Dues.Get<Catalogue>().Count([TurnoutFigures.Participation], top, year))[0];
        var cells = recount.Where(it => it.Key.Node == top.Id).Select(static it => it.Value).ToList();
        var isReported =
            (reported.Numerator, reported.Denominator)
            == (cells.Sum(static it => it.Present), cells.Sum(static it => it.Expected));
        return isReported ? faults : [.. faults, $"the reports have {reported}"];
    }

    private async Task<Refusal?> HoldSession()
    {
        var host = (await Dues.Get<IOrganisationStore>().Node(Dues.Committee.Id, default))!;
        var info = Dues.Get<Summoning>().BuildInfo(Above, host, GatheringType.Lesson) with
        {
            Id = Support.Scene.Id("g-"),
            Topic = "党课",
            Subtree = true,
        };
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(Above, info, RoomLimits.DefaultLength)).Refusal);
        _meetings.Add(info.Id);
        await room.Submit(
            "test",
            [
                .. (await SomeOf(Rosters.Expected(info))).Select(
                    RoomCommand (member, nth) =>
                        nth % 5 == 0 ? new ExcuseMember(Above, member, "出差") : new MarkOnSite(Above, member, true)
                ),
            ]
        );
        return null;
    }

    private async Task<Refusal?> EnterPastSession(HeadCount? counted)
    {
        var host = (await Dues.Get<IOrganisationStore>().Node(Dues.Committee.Id, default))!;
        var info = Dues.Get<Summoning>().BuildInfo(Above, host, GatheringType.ThemeDay) with
        {
            Subtree = true,
            OpensAt = hub.Clock.GetUtcNow().AddDays(-_random.Next(1, 30)),
        };
        var present = await SomeOf(await Dues.Get<Summoning>().PastRoster(info));
        var (refusal, entered) = await Dues.Get<BackfillEntries>()
            .Enter(
                Above,
                host.Id,
                new EnterLate(
                    NewId(),
                    info.Type,
                    "植树",
                    info.OpensAt.ToUnixTimeMilliseconds(),
                    60,
                    counted is null ? present : [.. present.Take(2)]
                )
                {
                    Ledger = counted is null ? null : new PastMeetingFacts(Counted: counted),
                }
            );
        _meetings.AddRange(entered?.Meeting is { } id ? [id] : []);
        return refusal;
    }

    private async Task<Refusal?> CorrectMark()
    {
        var marks = Dues.Get<RecordMarks>();
        if (
            await Dues.Get<GatheringQueries>().Find(Any(_meetings) ?? "")
                is not { Terms.State: GatheringState.Closed } meeting
            || (await SomeOf($"select member from roster_line where gathering = {meeting.Info.Id}"))
                is not [var member, ..]
            || (await marks.Page(meeting, 0)).Lines.FirstOrDefault(it => it.Member == member) is not { } line
        )
        {
            return CommonRefusals.NotFound;
        }

        var mark = new RecordField(RecordKeys.Mark + member, Any(["Present", "Excused", "Absent"])!);
        return await Dues.Get<CommandRunner>().Run(await marks.Edit(Above, meeting, mark, line.Mark, hub.Clock.Now()));
    }

    /// <summary>The commit with which a transfer within the committee ends.</summary>
    private async Task<Refusal?> Transfer()
    {
        var person = await Person();
        var target = await AnyOf($"{Nodes} and kind = 'Branch' and dissolved_at is null order by name");
        var version = await hub.Database.First<long>($"select version from member where id = {person.Member}");
        var move = new StandingChange(
            person.Member,
            version,
            target,
            person.Category,
            person.Relation,
            hub.Clock.Now(),
            "transfer",
            NewId(),
            Above.Member
        );
        return target == person.Branch.Id
            ? CommonRefusals.Conflict
            : await Dues.Get<CommandRunner>().Run(new Changes().Write(move));
    }

    private async Task<Refusal?> MoveBranch()
    {
        _generalBranch ??= await Dues.UnitAsync(Dues.Committee, NodeKind.GeneralBranch, "物流党总支");
        var parent = Any([_generalBranch.Id, Dues.Committee.Id]);
        return (await Tree.Move(Above, Any(_branches)!.Id, new(NewId(), parent))).Refusal;
    }
}

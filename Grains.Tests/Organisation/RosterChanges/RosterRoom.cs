using Grains.Gatherings;
using Grains.Members;
using Grains.Tests.Support;
using Modules.Dues;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

/// <summary>A branch below a committee that keeps books, with what officers do to its roster.</summary>
internal sealed class RosterRoom(GrainsOverStorage hub)
{
    private static int _serial;

    public DuesFixture Dues { get; } = new(hub.Services, hub.Clock);

    public DuesUnit Branch => Dues.Branch;

    public Actor Secretary => Branch.Secretary;

    public Actor Above => Dues.Committee.Secretary;

    public RosterChangeService Roster => Dues.Get<RosterChangeService>();

    public DateOnly Today => HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow());

    public static RosterOutcome Outcome(CommandOutcome outcome)
    {
        Assert.Null(outcome.Refusal);
        return RosterOutcome.Parse(outcome.Result);
    }

    public static EditMember Edit(string? name = null, string? phone = null, Category? category = null) =>
        new(NewId(), name, phone, null, null, category, null, "录错了");

    public static string NewPhone() => $"13611{Interlocked.Increment(ref _serial):D6}";

    /// <summary>Somebody who has never signed in.</summary>
    public async Task<Actor> MemberAsync(
        long? pay = 500_000,
        string name = "顾心萱",
        Category category = Category.Full,
        params Role[] roles
    )
    {
        var member = await Dues.MemberAsync(pay, null, name, category, Relation.Registered, roles);
        await hub.Database.Execute($"update credential set must_change = 1 where member = {member.Member}");
        return member;
    }

    public Task SignInAsync(Actor member) => hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();

    public async Task<Profile> ProfileAsync(Actor member) => (await Dues.Get<MemberQueries>().Profile(member.Member))!;

    /// <summary>Edits as an officer does who has just opened the member's file.</summary>
    public async Task<CommandOutcome> EditAsync(Actor actor, string member, EditMember edit)
    {
        var file = await Dues.Get<MemberQueries>().Profile(member);
        var read = edit with
        {
            Name = edit.Name is null ? null : file?.Name,
            Phone = edit.Phone is null ? null : file?.Phone,
            Joined = edit.Joined is null ? null : $"{file?.JoinedOn:O}",
            Category = edit.Category is null ? null : file?.Category,
            Relation = edit.Relation is null ? null : file?.Relation,
            Department = null,
        };
        return await Roster.Edit(actor, member, edit with { Was = Edits.Was(read) });
    }

    public Task<CommandOutcome> EndAsync(Actor actor, Actor member, EndReason why = EndReason.Resigned) =>
        Roster.End(actor, new(NewId(), [member.Member], why, Today, "本人申请"));

    public Task<CommandOutcome> RemoveAsync(Actor actor, Actor member) =>
        Roster.Remove(actor, new(NewId(), [member.Member], "误录"));

    public Task<CommandOutcome> MergeAsync(Actor actor, Actor duplicate, Actor kept) =>
        Roster.Merge(actor, duplicate.Member, new(NewId(), kept.Member, "重复"));

    /// <summary>The latest change that an officer made to the member.</summary>
    public async Task<RosterChange> LastAsync(Actor member) =>
        (
            await hub.Database.First<RosterChange>(
                $"select * from roster_change where member = {member.Member} and parent is null order by at desc limit 1"
            )
        )!;

    public async Task<Refusal?> DecideAsync(Actor actor, Actor member, bool confirm = true) =>
        (
            await Dues.Get<RosterDecisions>()
                .Decide(actor, (await LastAsync(member)).Id, new(NewId(), confirm, "已核实"))
        ).Refusal;

    public async Task<Refusal?> UndoAsync(Actor actor, Actor member) =>
        (await Dues.Get<RosterDecisions>().Undo(actor, (await LastAsync(member)).Id, new(NewId(), null))).Refusal;

    public async Task<string> GroupAsync(string name) =>
        (await Dues.Get<TreeService>().Found(Secretary, new(NewId(), NodeKind.Group, name, Branch.Id))).Id;

    public async Task<GatheringInfo> OpenAsync(params Actor[] present)
    {
        var info = await InfoAsync(GatheringType.Flash) with { Id = Scene.Id("g-"), Topic = "例会" };
        var meeting = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await meeting.Summon(Secretary, info, RoomLimits.DefaultLength)).Refusal);
        await SubmitAsync(info, [.. present.Select(it => new MarkOnSite(Secretary, it.Member, true))]);
        return info;
    }

    public async Task<GatheringInfo> MeetAsync(params Actor[] present)
    {
        var info = await OpenAsync(present);
        await SubmitAsync(info, new Close(Secretary));
        return info;
    }

    public async Task<(int Expected, int Present)> TurnoutAsync(GatheringInfo meeting) =>
        await Dues.Get<FigureQueries>().Get(meeting.Id) is { } it ? (it.Expected, it.Present) : default;

    /// <summary>Of a 党员大会 that would open now.</summary>
    public async Task<MeetingPreview> PreviewAsync() =>
        await Dues.Get<Summoning>().Preview(await InfoAsync(GatheringType.BranchMeeting));

    public async Task<int> PointsAsync(Actor member) =>
        (await Dues.Get<PointQueries>().Totals(member.Member, Today)).Total;

    public Task BillAsync() => Dues.Get<Billing>().Run();

    public RosterMember NewPerson(string name) =>
        new(
            Scene.Id("m-"),
            RegistrationNumber.Mint(330_107, 2012, 7, Interlocked.Increment(ref _serial)),
            name,
            Category.Full,
            Relation.Registered,
            Branch.Id,
            null,
            NewPhone(),
            "none",
            true
        );

    /// <summary>Reads a roster as the committee's secretary. The trees of other tests are left out.</summary>
    public async Task<RosterVerdict> CheckAsync(string roster, string? under = null)
    {
        var stored = await Dues.Get<StoredRosterReader>().ReadAsync();
        return RosterCheck.Run(
            roster,
            stored with
            {
                Nodes = [.. stored.Nodes.Where(it => TreeRules.IsWithin(it.Path, Dues.Root.Node.Path))],
            },
            RosterOptions.Now(330_108) with
            {
                Today = Today,
                Actor = Above,
                Choices = new() { Under = under },
            }
        );
    }

    /// <summary>Imports as the committee's secretary, and answers the import's id.</summary>
    public async Task<string> ImportAsync(RosterPlan plan)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        var paths = new[] { Dues.Committee.Node, Branch.Node }
            .Where(it => plan.Roots().Contains(it.Id))
            .ToDictionary(static it => it.Id, static it => it.Path);
        await Dues.Get<RosterWriter>().ImportAsync(plan with { Paths = paths }, new RosterAct(Above.Member));
        return (
            await hub.Database.First<string>(
                $"select id from roster_import where made_by = {Above.Member} order by at desc limit 1"
            )
        )!;
    }

    private async Task SubmitAsync(GatheringInfo meeting, params RoomCommand[] commands) =>
        Assert.All(await hub.Grains.GetGrain<IGatheringGrain>(meeting.Id).Submit("test", commands), static it =>
            Assert.Null(it.Refusal)
        );

    private async Task<GatheringInfo> InfoAsync(GatheringType type) =>
        Dues.Get<Summoning>()
            .BuildInfo(Secretary, (await Dues.Get<IOrganisationStore>().Node(Branch.Id, default))!, type) with
        {
            Subtree = true,
        };
}

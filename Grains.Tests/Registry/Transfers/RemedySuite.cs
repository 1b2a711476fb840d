using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Registry;

public sealed class SqliteRegistryRemedyTests(SqliteGrains hub) : RemedySuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresRegistryRemedyTests(PostgresGrains hub) : RemedySuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Officers take back what they did in the registry.</summary>
public abstract class RemedySuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private const string Reason = "录错了";
    private Town _town = null!;

    private DateOnly Today => new HubCalendar().DateOf(hub.Clock.Now());

    public async Task InitializeAsync() => _town = await Town.BuildAsync(hub);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task An_undone_acceptance_puts_the_member_back_with_their_post_and_tells_both_superiors()
    {
        var member = await _town.OfficerAsync(_town.From, Role.Publicity);
        hub.Clock.Advance(TimeSpan.FromHours(1));
        var before = await _town.ActorAsync(member);
        var id = await _town.BringAsync(member, TransferState.TargetBranchAccepted);
        await _town.TickAsync(id);
        hub.Clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal(TransferRefusals.Hands, await UndoAsync(_town.FromOfficer, id));
        Town.Ok(await UndoAsync(_town.ToOfficer, id));
        await _town.Transfers.Tick(id);

        Assert.True(before.HasRightsOf(await _town.ActorAsync(member)));
        Assert.Equal([_town.From.Id], await _town.HomesAsync(member));
        Assert.True(await _town.CaseAsync(id) is { State: TransferState.Withdrawn, AcceptedAt: null });
        Assert.Equal(0, await CountAsync($"dues_route where member = {member}"));
        Assert.Equal(2, await CountAsync($"filing where matter = {id} and id like '%/undone' and receipt is not null"));
        Assert.Equal([("Acceptance", Reason)], await NoticesAsync(member));
    }

    [Fact]
    public async Task Only_a_transfer_that_stands_ends_the_chat_makes_a_former_member_and_is_the_day_of_arrival()
    {
        var member = await _town.OfficerAsync(_town.From, Role.Publicity);
        var since = await ChatSinceAsync();
        for (var round = 0; round < 2; round++)
        {
            hub.Clock.Advance(TimeSpan.FromHours(1));
            var id = await _town.BringAsync(member, TransferState.TargetBranchAccepted);
            await _town.TickAsync(id);
            Assert.Null(await ChatSinceAsync());
            Assert.Equal((1, 0), (await FormerAsync(_town.From.Path), await FormerAsync(_town.To.Path)));
            Assert.NotNull(await MovedAtAsync(_town.To.Path));

            hub.Clock.Advance(TimeSpan.FromHours(1));
            Town.Ok(await UndoAsync(_town.ToOfficer, id));
            await _town.Transfers.Tick(id);
            Assert.Equal(since, await ChatSinceAsync());
            Assert.Equal((0, 0), (await FormerAsync(_town.From.Path), await FormerAsync(_town.To.Path)));
            Assert.Null(await MovedAtAsync(_town.From.Path));
        }

        await hub.Database.Execute($"update membership set resumes = null");
        Assert.NotEqual(since, await ChatSinceAsync());
        await Repairs.RunAsync(hub.Database, "_repaired_chat_histories");
        Assert.Equal(since, await ChatSinceAsync());

        Task<DateTimeOffset?> ChatSinceAsync() =>
            Get<ChatQueries>().GetJoinedAt(RoomId.OfChat(_town.From.Id), member, default);

        async Task<int> FormerAsync(string path) =>
            (await Get<RosterChangeQueries>().Former(path, 0, default)).Count(it => it.Member == member);

        async Task<DateTimeOffset?> MovedAtAsync(string path) =>
            (await Get<RollQueries>().PeopleAsync(path, default).SingleAsync(it => it.Person.Id == member))
                .Person
                .MovedAt;
    }

    [Fact]
    public async Task An_acceptance_stays_once_another_transfer_runs_or_after_30_days()
    {
        var member = await _town.MemberAsync();
        var id = await _town.BringAsync(member, TransferState.TargetBranchAccepted);
        Town.Ok(await _town.BeginAsync(Town.NewId(), member, _town.From));

        Assert.Equal(TransferRefusals.UndoMoved, await UndoAsync(_town.ToOfficer, id));
        hub.Clock.Advance(TimeSpan.FromDays(31));
        Assert.Equal(TransferRefusals.UndoLate, await UndoAsync(_town.ToOfficer, id));
    }

    [Fact]
    public async Task A_returned_transfer_goes_on_when_its_desk_withdraws_the_return()
    {
        var member = await _town.MemberAsync();
        var id = await _town.BringAsync(member, TransferState.Submitted);
        var officer = await _town.ActorAsync(_town.FromOfficer);
        Town.Ok(await _town.Transfers.Do(officer, id, new ReturnTransfer(_town.Request(), "不放人")));
        Assert.Null(await ListAsync(_town.ToOfficer, member));
        Assert.Null(await ListAsync(member, member));
        var key = Assert.Single((await ListAsync(_town.FromOfficer, member))!).Key;
        Assert.Equal(
            RemedyRefusals.Reason,
            await Get<WithdrawalService>().Withdraw(officer, member, new(_town.Request(), key, ""))
        );

        Town.Ok(await WithdrawAsync(_town.FromOfficer, member, RemedyKind.Transfer));

        Assert.Equal(TransferState.Submitted, (await _town.CaseAsync(id)).State);
        Assert.Equal([("Transfer", Reason)], await NoticesAsync(member));
        Assert.Equal(1, await CountAsync($"audit where subject = {member} and action = {RemedyActions.Withdraw}"));
        Assert.Equal(
            RemedyRefusals.Gone,
            await Get<WithdrawalService>().Withdraw(officer, member, new(_town.Request(), key, Reason))
        );
    }

    [Fact]
    public async Task An_officer_withdraws_a_transfer_that_was_begun_for_a_member_but_not_the_members_own()
    {
        var (member, id) = (await _town.MemberAsync(), Town.NewId());
        Town.Ok(
            await _town.Transfers.BeginFor(
                await _town.ActorAsync(_town.FromOfficer),
                member,
                new(_town.Request(), id, _town.To.Id, "", TransferReason.Work, "", true)
            )
        );

        Town.Ok(await WithdrawAsync(_town.FromOfficer, member, RemedyKind.Draft));

        Assert.Equal(TransferState.Withdrawn, (await _town.CaseAsync(id)).State);
        await _town.BringAsync(member, TransferState.Submitted);
        Assert.Empty((await ListAsync(_town.FromOfficer, member))!);
    }

    [Fact]
    public async Task Steps_of_development_are_withdrawn_one_by_one_and_the_file_is_as_before_each()
    {
        var (member, development) = (await _town.MemberAsync(category: Category.Applicant), Get<DevelopmentService>());
        var above = await _town.ActorAsync(_town.EastOfficer);
        await TakeAsync(DevelopmentStep.Activist, Today.AddYears(-3));
        var activist = await FileAsync();
        await TakeAsync(DevelopmentStep.Candidate, Today.AddYears(-1));
        // The branch could not have entered a step from before the hub knew the person.
        Assert.Empty((await ListAsync(_town.FromOfficer, member))!);

        Town.Ok(await WithdrawAsync(_town.EastOfficer, member, RemedyKind.Step));
        Assert.Equal(activist, await FileAsync());
        await TakeAsync(DevelopmentStep.Ended, Today);
        Town.Ok(await WithdrawAsync(_town.EastOfficer, member, RemedyKind.Step));
        Assert.Equal(activist, await FileAsync());
        Town.Ok(await WithdrawAsync(_town.EastOfficer, member, RemedyKind.Step));

        Assert.True(await FileAsync() is { Stage: Category.Applicant, Since: null, Due: null });
        Assert.Empty(await development.Steps(member, default));
        await TakeAsync(DevelopmentStep.Activist, Today.AddYears(-2));
        Assert.Equal(Today.AddYears(-2), (await FileAsync()).Since);

        async Task TakeAsync(DevelopmentStep step, DateOnly day) =>
            Town.Ok(await development.Take(above, member, new(_town.Request(), step, day, "支委会记录", "考察")));

        async Task<DevelopmentFile> FileAsync() =>
            await development.File(member, (await _town.ActorAsync(member)).Category) with
            {
                Version = 0,
            };
    }

    [Fact]
    public async Task An_admission_from_paper_is_withdrawn_by_the_approving_committee_alone()
    {
        var (member, day) = (await _town.MemberAsync(null, Relation.Unknown, Category.Candidate), Today.AddYears(-1));
        var step = new TakeStep(
            _town.Request(),
            DevelopmentStep.Admitted,
            day,
            "志愿书",
            Paper: new(new(9, 9, 9), new(5, 5, 5), day)
        );
        Town.Ok(await Get<DevelopmentService>().Take(await _town.ActorAsync(_town.EastOfficer), member, step));
        Assert.Empty((await ListAsync(_town.FromOfficer, member))!);

        Town.Ok(await WithdrawAsync(_town.EastOfficer, member, RemedyKind.Step));

        Assert.True(await _town.ActorAsync(member) is { Category: Category.Candidate, Relation: Relation.Unknown });
        Assert.Equal(0, await CountAsync($"admission where member = {member}"));
    }

    [Fact]
    public async Task Namesakes_who_were_told_apart_by_mistake_are_listed_again_on_both_sides()
    {
        var (here, there, namesakes) = (await _town.MemberAsync(), await _town.MemberAsync(_town.To), Get<Namesakes>());
        Town.Ok(await namesakes.TellApart(await _town.ActorAsync(_town.FromOfficer), here, new(_town.Request())));
        Assert.False(await IsListedAsync(here));

        Town.Ok(await WithdrawAsync(_town.FromOfficer, here, RemedyKind.Namesake));

        Assert.Equal((true, true), (await IsListedAsync(here), await IsListedAsync(there)));

        async Task<bool> IsListedAsync(string member) =>
            (await namesakes.Below(_town.Root.Path, ListMark.Parse(null))).Any(it => it.Member == member);
    }

    [Fact]
    public async Task A_wrong_note_of_dues_is_taken_off_a_card_and_the_right_one_entered()
    {
        var (member, id) = (await _town.ActorAsync(await _town.MemberAsync()), Town.NewId("c-"));
        var (home, host) = (await _town.ActorAsync(_town.FromOfficer), await _town.ActorAsync(_town.ToOfficer));
        var (cards, dues, month) = (Get<CardService>(), Get<CardDues>(), $"{Today:yyyy-MM}");
        Town.Ok(await cards.Request(member, new(_town.Request(), id, _town.To.Id, Today.AddMonths(2), "")));
        Town.Ok(await cards.Give(home, id, new(_town.Request())));
        Town.Ok(await dues.Enter(host, id, new(_town.Request(), month, 500_00)));
        Assert.True(await MonthAsync() is { Paid: true, Noted: true });

        Assert.Equal(TransferRefusals.Hands, await dues.Remove(home, id, new(_town.Request(), month, Reason)));
        Town.Ok(await dues.Remove(host, id, new(_town.Request(), month, Reason)));

        Assert.True(await MonthAsync() is { Paid: false, Noted: false, Fen: null });
        Assert.Equal([("CardDues", Reason)], await NoticesAsync(member.Member));
        Town.Ok(await dues.Enter(host, id, new(_town.Request(), month, 50_00)));
        Assert.Equal(50_00, (await MonthAsync()).Fen);

        async Task<CardMonth> MonthAsync() =>
            Assert.Single(await dues.Months(member, (await cards.Open(member, id))!, hub.Clock.Now(), default));
    }

    [Fact]
    public async Task A_census_is_reopened_with_its_answers_until_the_register_has_been_corrected_from_it()
    {
        var member = await _town.ActorAsync(await _town.MemberAsync(relation: Relation.Unknown));
        var (officer, censuses, id) = (
            await _town.ActorAsync(_town.EastOfficer),
            Get<CensusService>(),
            Town.NewId("c-")
        );
        var (node, end) = (
            (await Get<IOrganisationStore>().Node(_town.East.Id, default))!,
            hub.Clock.Now().AddDays(7).Ms()
        );
        Town.Ok(await censuses.Open(officer, node, new(id, node.Id, "摸排", end)));
        Town.Ok(await censuses.Answer(member, id, member.Member, new(Relation.Pocket)));
        Assert.Equal(CensusRefusals.Running, await ReopenAsync(officer));
        Town.Ok(await censuses.Close(officer, id));

        Assert.Equal(CommonRefusals.NotFound, await ReopenAsync(await _town.ActorAsync(_town.FromOfficer)));
        Town.Ok(await ReopenAsync(officer));

        Assert.Equal(Relation.Pocket, Assert.Single(await censuses.Own(member.Member, default)).Answer);
        Town.Ok(await censuses.Close(officer, id));
        Town.Ok((await censuses.Apply(officer, id, new(_town.Request(), [member.Member]))).Refusal);
        Assert.Equal(CensusRefusals.Applied, await ReopenAsync(officer));

        Task<Refusal?> ReopenAsync(Actor actor) => Get<CensusReopening>().Reopen(actor, id, new(_town.Request(), end));
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private Task<long> CountAsync(Sql rows) => hub.Database.First<long>($"select count(*) from {rows}");

    private async Task<Refusal?> UndoAsync(string officer, string transfer) =>
        await Get<AcceptanceUndo>().Undo(await _town.ActorAsync(officer), transfer, new(_town.Request(), Reason));

    private async Task<WithdrawableDecision[]?> ListAsync(string officer, string member) =>
        await Get<WithdrawalService>().List(await _town.ActorAsync(officer), member);

    private async Task<Refusal?> WithdrawAsync(string officer, string member, RemedyKind kind)
    {
        var decision = (await ListAsync(officer, member))!.Single(it => it.Kind == kind);
        return await Get<WithdrawalService>()
            .Withdraw(await _town.ActorAsync(officer), member, new(_town.Request(), decision.Key, Reason));
    }

    private async Task<IEnumerable<(string?, string?)>> NoticesAsync(string member)
    {
        var request = new NoticeRequest(await _town.ActorAsync(member), hub.Clock.Now().AddDays(-1), hub.Clock.Now());
        return (await Get<RemedyData>().Read(request, default)).Select(static it => (it.Variant, it.Why));
    }
}

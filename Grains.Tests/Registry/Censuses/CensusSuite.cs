using System.Globalization;
using Grains.Tests.Organisation;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Registry;

public sealed class SqliteCensusTests(SqliteGrains hub) : CensusSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresCensusTests(PostgresGrains hub) : CensusSuite(hub), IClassFixture<PostgresGrains>;

public abstract class CensusSuite(GrainsOverStorage hub)
{
    private readonly Province _province = new(hub);
    private readonly Scene _scene = new(hub.Database);

    [Fact]
    public async Task A_census_reconciles_at_every_step_and_its_corrections_become_standings_once()
    {
        var (root, branch) = await TreeAsync();
        var officer = await OfficerAsync(root);
        var members = await Task.WhenAll(
            Enumerable.Range(0, 5).Select(_ => _province.MemberAsync(branch, relation: Relation.Unknown))
        );
        await _province.MemberAsync(branch, Category.Activist);
        var census = NewId();
        Assert.Null(await OpenAsync(census, officer, root));
        await ReconcilesAsync(officer, census, 6);
        Assert.Null(await OpenAsync(census, officer, root));
        await ReconcilesAsync(officer, census, 6);
        Assert.Equal(CommonRefusals.Conflict, await OpenAsync(census, officer, root, "别的"));

        var (member, pocket) = (await ActorAsync(members[0]), new AnswerCensus(Relation.Pocket, CensusEvidence.Letter));
        foreach (var answer in new[] { pocket, pocket, pocket with { Answer = Relation.Registered } })
        {
            Assert.Null(await Censuses.Answer(member, census, member.Member, answer));
            await ReconcilesAsync(officer, census, 6, answered: 1);
        }

        Assert.Null(
            await Censuses.Answer(
                officer,
                census,
                members[1].Id,
                new AnswerCensus(Relation.TemporaryLetter, CensusEvidence.Verified)
            )
        );
        await ReconcilesAsync(officer, census, 6, answered: 2);
        Assert.Equal(CommonRefusals.NotFound, await Censuses.Answer(member, census, members[2].Id, pocket));
        Assert.Equal(
            CommonRefusals.Invalid,
            await Censuses.Answer(member, census, member.Member, pocket with { Evidence = CensusEvidence.Verified })
        );
        Assert.Equal(
            CensusRefusals.Open,
            (await Censuses.Apply(officer, census, new ApplyCensus("r-1", [members[0].Id]))).Refusal
        );
        Assert.Equal(RightRefusals.OfficerOnly, await Censuses.Close(member, census));

        Assert.Null(await Censuses.Close(officer, census));
        await ReconcilesAsync(officer, census, 6, answered: 2);
        Assert.Null(await Censuses.Close(officer, census));
        Assert.Equal(CensusRefusals.Closed, await Censuses.Answer(member, census, member.Member, pocket));

        var apply = new ApplyCensus(Scene.Id("r-"), [members[0].Id, members[1].Id, members[2].Id]);
        Assert.Equal(2, await ApplyAsync(officer, census, apply));
        Assert.Equal(2, await ApplyAsync(officer, census, apply));
        Assert.Equal(0, await ApplyAsync(officer, census, apply with { RequestId = Scene.Id("r-") }));
        Assert.Equal(Relation.Registered, (await StandingAsync(members[0])).Relation);
        Assert.Equal(1, (await StandingAsync(members[0])).Version);
        Assert.Equal(Relation.TemporaryLetter, (await StandingAsync(members[1])).Relation);
        Assert.Equal(0, (await StandingAsync(members[2])).Version);
        await _province.CheckAsync(hub.Grains.GetGrain<ICountsGrain>(Scene.Id("counts-")));
    }

    [Fact]
    public async Task An_answer_that_is_not_known_to_be_stored_is_not_acknowledged_and_the_retry_counts_once()
    {
        var (root, branch) = await TreeAsync();
        var officer = await OfficerAsync(root);
        var member = await _province.MemberAsync(branch, relation: Relation.Pocket);
        var census = NewId();
        Assert.Null(await OpenAsync(census, officer, root));
        var (actor, answer) = (
            await ActorAsync(member),
            new AnswerCensus(Relation.TemporaryLetter, CensusEvidence.Statement)
        );
        hub.Commits.BreakAfter();
        Assert.Equal(CommonRefusals.Uncertain, await Censuses.Answer(actor, census, member.Id, answer));
        await hub.UpAsync();
        Assert.Null(await Censuses.Answer(actor, census, member.Id, answer));
        await ReconcilesAsync(officer, census, 2, answered: 1);
        hub.Commits.BreakBefore();
        Assert.Equal(CommonRefusals.Uncertain, await Censuses.Close(officer, census));
        await hub.UpAsync();
        Assert.Null(await Censuses.Close(officer, census));
        Assert.NotNull((await Censuses.Find(census))!.ClosedAt);
        var apply = new ApplyCensus(Scene.Id("r-"), [member.Id]);
        hub.Commits.BreakAfter();
        Assert.Equal(CommonRefusals.Uncertain, (await Censuses.Apply(officer, census, apply)).Refusal);
        await hub.UpAsync();
        Assert.Equal(1, await ApplyAsync(officer, census, apply));
        Assert.Equal(1, (await StandingAsync(member)).Version);
    }

    [Fact]
    public async Task Who_has_moved_away_or_been_corrected_otherwise_is_left_as_they_are()
    {
        var (root, branch) = await TreeAsync();
        var elsewhere = await _province.NodeAsync(null, NodeKind.Committee);
        var officer = await OfficerAsync(root);
        var gone = await _province.MemberAsync(branch, relation: Relation.Pocket);
        var right = await _province.MemberAsync(branch, relation: Relation.Pocket);
        var census = NewId();
        Assert.Null(await OpenAsync(census, officer, root));
        foreach (var member in new[] { gone, right })
        {
            Assert.Null(
                await Censuses.Answer(
                    await ActorAsync(member),
                    census,
                    member.Id,
                    new AnswerCensus(Relation.Registered, CensusEvidence.DuesReceipt)
                )
            );
        }

        Assert.Equal(Commit.Done, await _province.ChangeAsync(gone.Id, elsewhere.Id, Category.Full, Relation.Pocket));
        Assert.Equal(Commit.Done, await _province.ChangeAsync(right.Id, branch.Id, Category.Full, Relation.Registered));
        Assert.Null(await Censuses.Close(officer, census));
        Assert.Equal(1, await ApplyAsync(officer, census, new ApplyCensus(Scene.Id("r-"), [gone.Id, right.Id])));
        Assert.Equal(1, (await StandingAsync(right)).Version);
        Assert.Equal(Relation.Pocket, (await StandingAsync(gone)).Relation);
    }

    [Fact]
    public async Task S18_a_branch_neither_gives_nor_takes_a_vote_through_its_census()
    {
        var (root, branch) = await TreeAsync();
        var (above, officer) = (await OfficerAsync(root), await OfficerAsync(branch));
        var voter = await _province.MemberAsync(branch);
        var pocket = await _province.MemberAsync(branch, relation: Relation.Pocket);
        var unknown = await _province.MemberAsync(branch, relation: Relation.Unknown);
        var census = NewId();
        Assert.Null(await OpenAsync(census, officer, branch));
        foreach (
            var (member, answer) in new[]
            {
                (voter, Relation.Unknown),
                (pocket, Relation.Registered),
                (unknown, Relation.Pocket),
            }
        )
        {
            Assert.Null(await Censuses.Answer(officer, census, member.Id, new AnswerCensus(answer)));
        }

        Assert.Null(await Censuses.Close(officer, census));
        var apply = new ApplyCensus(Scene.Id("r-"), [voter.Id, pocket.Id, unknown.Id]);
        Assert.Equal(1, await ApplyAsync(officer, census, apply));
        Assert.Equal(
            (Relation.Registered, Relation.Pocket),
            ((await StandingAsync(voter)).Relation, (await StandingAsync(pocket)).Relation)
        );
        Assert.Equal(2, await ApplyAsync(above, census, apply with { RequestId = Scene.Id("r-") }));
    }

    [Fact]
    public async Task Nobody_applies_an_answer_by_which_they_would_vote_themselves()
    {
        var (root, _) = await TreeAsync();
        var member = await _province.MemberAsync(root, relation: Relation.Pocket);
        await _scene.OfficeAsync(member, root, Role.Deputy);
        var (own, other) = (await ActorAsync(member), await OfficerAsync(root));
        var census = NewId();
        Assert.Null(await OpenAsync(census, own, root));
        Assert.Null(await Censuses.Answer(other, census, member.Id, new AnswerCensus(Relation.Registered)));
        Assert.Null(await Censuses.Close(own, census));
        var apply = new ApplyCensus(Scene.Id("r-"), [member.Id]);
        Assert.Equal(0, await ApplyAsync(own, census, apply));
        Assert.Equal(1, await ApplyAsync(other, census, apply));
    }

    private async Task<(RosterNode Root, RosterNode Branch)> TreeAsync()
    {
        var root = await _province.NodeAsync(null, NodeKind.Committee);
        return (root, await _province.NodeAsync(root));
    }

    private async Task<Actor> OfficerAsync(RosterNode node)
    {
        var member = await _province.MemberAsync(node);
        await _scene.OfficeAsync(member, node, Role.Secretary);
        return await ActorAsync(member);
    }

    private async Task<Actor> ActorAsync(RosterMember member) => (await Organisation.Actor(member.Id, default))!;

    private async Task<Standing> StandingAsync(RosterMember member) =>
        (await Organisation.Standing(member.Id, default))!;

    private IOrganisationStore Organisation => hub.Services.GetRequiredService<IOrganisationStore>();

    private CensusService Censuses => hub.Services.GetRequiredService<CensusService>();

    private static string NewId() => Scene.Id("c-")[..24];

    private async Task<Refusal?> OpenAsync(
        string census,
        Actor officer,
        RosterNode node,
        string title = "组织关系摸排"
    ) =>
        await Censuses.Open(
            officer,
            (await Organisation.Node(node.Id, default))!,
            new OpenCensus(census, node.Id, title, hub.Clock.GetUtcNow().AddDays(7).ToUnixTimeMilliseconds())
        );

    private async Task<int> ApplyAsync(Actor officer, string census, ApplyCensus apply)
    {
        var (refusal, applied) = await Censuses.Apply(officer, census, apply);
        Assert.Null(refusal);
        return int.Parse(applied, CultureInfo.InvariantCulture);
    }

    private async Task ReconcilesAsync(Actor officer, string census, int headcount, int answered = 0)
    {
        var (cells, _) = await Censuses.Counts((await Censuses.Place(officer, census, null, default))!);
        Assert.Equal(headcount, cells.Sum(static cell => cell.Count));
        Assert.Equal(answered, cells.Where(static cell => cell.Answer is not null).Sum(static cell => cell.Count));
    }
}

using Dapper;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Registry;

public sealed class SqlitePocketTests(SqliteGrains hub) : PocketTests(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresPocketTests(PostgresGrains hub) : PocketTests(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// Members whose relation is not registered: who is on the list, in which order, and what the hub knows of each.
/// </summary>
public abstract partial class PocketTests(GrainsOverStorage hub)
{
    [Fact]
    public async Task Everyone_whose_relation_is_elsewhere_is_listed_longest_first_page_by_page()
    {
        var town = await Town.BuildAsync(hub);
        var pockets = hub.Services.GetRequiredService<PocketService>();
        var (officer, now) = (await town.ActorAsync(town.EastOfficer), hub.Clock.GetUtcNow());
        var expected = new List<string>();
        foreach (
            var relation in new[]
            {
                Relation.Pocket,
                Relation.Unknown,
                Relation.TemporaryLetter,
                Relation.Pocket,
                Relation.Unknown,
            }
        )
        {
            expected.Add(await town.MemberAsync(relation: relation));
        }

        // The roster tells since when; the third is here longest, and two came in the same moment.
        var order = new[] { 2, 0, 4, 1, 3 };
        for (var rank = 0; rank < order.Length; rank++)
        {
            await SinceAsync(expected[order[rank]], 1_000 + Math.Min(rank, 3));
        }

        string[] last = [expected[1], expected[3]];
        expected = [expected[2], expected[0], expected[4], .. last.Order(StringComparer.Ordinal)];
        await town.MemberAsync(relation: Relation.Registered);
        await town.MemberAsync(relation: Relation.ActivityCard);
        await town.MemberAsync(relation: Relation.Pocket, category: Category.Applicant);
        await SinceAsync(await town.MemberAsync(town.To, Relation.Pocket), now.ToUnixTimeMilliseconds());

        var paged = new List<string>();
        for (string? after = null; ; )
        {
            var page = await pockets.People(officer, town.East.Path, null, after, now, 2);
            paged.AddRange(page.Lines.Select(static person => person.Member!));
            if (page.Next is null)
            {
                break;
            }

            after = page.Next;
        }

        Assert.Equal(expected, paged);
        Assert.Equal(2, (await pockets.People(officer, town.East.Path, Relation.Pocket, null, now)).Lines.Length);
        var figures = await pockets.Figures(town.Root.Path);
        Assert.Equal(
            (3, 2, 1),
            (
                figures.Elsewhere[Relation.Pocket],
                figures.Elsewhere[Relation.Unknown],
                figures.Elsewhere[Relation.TemporaryLetter]
            )
        );
        Assert.Equal((6, 5), (figures.NeverStarted, figures.LongAway));
    }

    [Fact]
    public async Task A_letter_that_is_older_than_the_membership_says_since_when_and_its_case_is_known()
    {
        var town = await Town.BuildAsync(hub);
        var pockets = hub.Services.GetRequiredService<PocketService>();
        var (officer, now) = (await town.ActorAsync(town.EastOfficer), hub.Clock.GetUtcNow());
        var (holder, none) = (await town.MemberAsync(), await town.MemberAsync(relation: Relation.Unknown));
        var id = await town.BringAsync(holder, TransferState.SourceBranchOk);
        Town.Ok(await town.AdvanceAsync(id, town.EastOfficer, TransferState.SourceBranchOk, "字 9 号", 30));
        var issued = (await town.CaseAsync(id)).IssuedAt!.Value;
        hub.Clock.Advance(TimeSpan.FromDays(9));
        await StandAsync(holder, town.From.Id, Relation.Pocket);
        await StandAsync(holder, town.From.Id, Relation.Unknown);
        await SinceAsync(none, issued.AddDays(1).ToUnixTimeMilliseconds());

        var people = (await pockets.People(officer, town.From.Path, null, null, now)).Lines;
        Assert.Equal([holder, none], people.Select(static person => person.Member));
        Assert.Equal(issued.ToUnixTimeMilliseconds(), people[0].Since.ToUnixTimeMilliseconds());
        Assert.Equal(
            (id, TransferState.InTransit, "字 9 号"),
            (people[0].Transfer, people[0].State, people[0].LetterNumber)
        );
        Assert.Null(people[1].Transfer);
        Town.Ok(
            await town.Transfers.Do(
                await town.ActorAsync(town.FromOfficer),
                id,
                new ReachOut(town.Request(), OutreachMethod.Call, "")
            )
        );
        Assert.Equal(
            [1, 0],
            (await pockets.People(officer, town.From.Path, null, null, now)).Lines.Select(static person =>
                person.Sought
            )
        );
    }

    private Task SinceAsync(string member, long since) =>
        ChangeAsync("update member set created_at = @since where id = @member", member, since);

    private async Task StandAsync(string member, string node, Relation relation)
    {
        var version = (await hub.Services.GetRequiredService<IOrganisationStore>().Standing(member, default))!.Version;
        Town.Ok(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    new Changes().Write(
                        new StandingChange(
                            member,
                            version,
                            node,
                            Category.Full,
                            relation,
                            hub.Clock.GetUtcNow(),
                            "correction",
                            "",
                            ""
                        )
                    )
                )
        );
    }

    private async Task ChangeAsync(string sql, string member, long since)
    {
        using var lease = await hub.Database.WriteAsync(default);
        Assert.Equal(1, await lease.Connection.ExecuteAsync(sql, new { member, since }));
    }
}

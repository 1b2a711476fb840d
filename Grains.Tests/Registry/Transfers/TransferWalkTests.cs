using System.Globalization;
using Grains.Tests.Support;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Registry;

public sealed class SqliteTransferWalkTests(SqliteGrains hub)
    : TransferWalkSuite(hub, 250),
        IClassFixture<SqliteGrains>;

public sealed class PostgresTransferWalkTests(PostgresGrains hub)
    : TransferWalkSuite(hub, Extent.Of(250, 60)),
        IClassFixture<PostgresGrains>;

/// <summary>
/// Random members, officers, crashes and leaps of time against a model of one line a member: which node holds it. After
/// each step the database says the same in every place that says it, and says it once. HUB_FAULT_SEED starts elsewhere.
/// </summary>
public abstract class TransferWalkSuite(GrainsOverStorage hub, int steps)
{
    private const int People = 6;

    [Fact]
    public async Task In_a_random_walk_of_cases_crashes_and_expiries_each_member_has_one_formal_branch_after_each_step()
    {
        var seed = int.TryParse(
            Environment.GetEnvironmentVariable("HUB_FAULT_SEED"),
            CultureInfo.InvariantCulture,
            out var given
        )
            ? given
            : 20261;
        var random = new Random(seed);
        var town = await Town.BuildAsync(hub);
        var nodes = new[] { town.From, town.To };
        var homes = new Dictionary<string, string>();
        var cases = new Dictionary<string, string>();
        for (var person = 0; person < People; person++)
        {
            homes[await town.MemberAsync()] = town.From.Id;
        }

        var officers = new[] { town.FromOfficer, town.ToOfficer, town.EastOfficer, town.WestOfficer, town.RootOfficer };
        for (var step = 0; step < steps; step++)
        {
            var member = homes.Keys.ElementAt(random.Next(People));
            var broken = random.Next(6) == 0;
            if (broken)
            {
                (random.Next(2) == 0 ? (Action)hub.Commits.BreakBefore : hub.Commits.BreakAfter)();
            }

            await MoveAsync(town, random, member, nodes, homes, cases, officers);
            if (broken)
            {
                // Where nothing was committed the break is still to come: it spends itself here.
                await town.BackAsync();
            }

            foreach (var (who, home) in homes.ToArray())
            {
                var found = Assert.Single(await town.HomesAsync(who));
                if (found != home)
                {
                    // Moved just now, which only an accepted case of this member to that node explains.
                    var held = (await town.Queries.Find(cases[who]))!;
                    Assert.True(
                        held.State is TransferState.TargetBranchAccepted or TransferState.Filed
                            && held.Target == found
                            && held.Source == home,
                        $"seed {seed}, step {step}"
                    );
                    homes[who] = found;
                }
                else if (
                    cases.TryGetValue(who, out var id)
                    && await town.Queries.Find(id) is { } open
                    && TransferPath.IsRunning(open.State)
                )
                {
                    Assert.Equal(id, await town.Queries.RunningOf(who));
                    Assert.Equal(home, open.Source);
                    Assert.Equal(
                        0,
                        await town.ScalarAsync<long>("select count(*) from filing where matter = @id", new { id })
                    );
                }
            }
        }

        // Every acceptance is one change, two filings and one route of dues.
        Assert.Equal(
            2
                * await town.ScalarAsync<long>(
                    "select count(*) from organisation_change where cause = 'transfer' and source in (select id from transfer where source in (@From, @To))",
                    new { From = town.From.Id, To = town.To.Id }
                ),
            await town.ScalarAsync<long>(
                "select count(*) from filing where matter in (select id from transfer where source in (@From, @To))",
                new { From = town.From.Id, To = town.To.Id }
            )
        );
    }

    private async Task MoveAsync(
        Town town,
        Random random,
        string member,
        RosterNode[] nodes,
        Dictionary<string, string> homes,
        Dictionary<string, string> cases,
        string[] officers
    )
    {
        var id = cases.GetValueOrDefault(member);
        var held = id is null ? null : await town.Queries.Find(id);
        switch (random.Next(10))
        {
            case 0 or 1:
                var opened = Town.NewId();
                await town.BeginAsync(opened, member, nodes[random.Next(2)], send: random.Next(4) != 0);
                if (await town.Queries.RunningOf(member) == opened)
                {
                    cases[member] = opened;
                }

                break;
            case 2 when held is not null:
                await town.Transfers.Do(await town.ActorAsync(member), id!, new WithdrawTransfer(town.Request()));
                break;
            case 3 when held is not null:
                await town.Transfers.Do(
                    await town.ActorAsync(officers[random.Next(officers.Length)]),
                    id!,
                    new ReturnTransfer(town.Request(), "退回")
                );
                break;
            case 4 when held is not null && random.Next(4) == 0:
                hub.Clock.Advance(TimeSpan.FromDays(random.Next(60)));
                await town.TickAsync(id!);
                break;
            case 5 when held is not null:
                await Task.WhenAll(
                    town.Transfers.Tick(id!),
                    town.Transfers.Do(await town.ActorAsync(member), id!, new SendTransfer(town.Request()))
                );
                break;
            case 6 when held is not null:
                // All officers press at once.
                var everyone = new List<Actor>();
                foreach (var officer in officers)
                {
                    everyone.Add(await town.ActorAsync(officer));
                }

                await Task.WhenAll(
                    everyone.Select(actor =>
                        town.Transfers.Do(actor, id!, new AdvanceTransfer(town.Request(), held.State, null, 0))
                    )
                );
                break;
            default:
                if (held?.Desk is { } desk && officers.FirstOrDefault(o => Node(town, o) == desk) is { } hand)
                {
                    await town.AdvanceAsync(id!, hand, held.State);
                }

                break;
        }
    }

    private static string Node(Town town, string officer) =>
        officer == town.FromOfficer ? town.From.Id
        : officer == town.ToOfficer ? town.To.Id
        : officer == town.EastOfficer ? town.East.Id
        : officer == town.WestOfficer ? town.West.Id
        : town.Root.Id;
}

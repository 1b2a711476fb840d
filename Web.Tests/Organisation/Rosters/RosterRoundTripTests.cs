using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

[Trait("Database", "Both")]
public sealed class RosterRoundTripTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData("people.xlsx")]
    [InlineData("people.csv")]
    public async Task An_export_brings_every_stored_day_group_and_post_into_an_empty_hub(string export)
    {
        var branch = await GroupedBranch.AddAsync(hub);
        var database = hub.Services.GetRequiredService<HubDatabase>();
        var (today, waiting, overdue) = (
            HubCalendar.Usual.DateOf(hub.Clock.Now()),
            await hub.AddMemberAsync(branch.Id),
            await hub.AddMemberAsync(branch.Id)
        );
        Person[] numbered = [branch.Secretary, branch.Colleague, branch.Leader, waiting, overdue];
        Sql[] facts =
        [
            .. numbered.Zip("甲乙丙丁戊", static (it, sign) =>
                (Sql)$"update member set name = {"林" + sign} where id = {it.Id}"
            ),
            $"update member set joined_on = '2015-03-09', confirmed_on = '2016-03-21', arrived_on = '2021-08-17', department = '研发部' where id = {branch.Leader.Id}",
            $"update member set category = 'Probationary', joined_on = {today.AddMonths(-2)}, confirmed_on = {today.AddMonths(10)} where id = {waiting.Id}",
            $"update member set category = 'Probationary', joined_on = {today.AddMonths(-13)}, confirmed_on = {today.AddMonths(-1)} where id = {overdue.Id}",
            $"update office set began_on = '2024-05-06' where member in ({branch.Secretary.Id}, {branch.Leader.Id})",
            $"insert into office (member, node, role, since, began_on) values ({branch.Secretary.Id}, {branch.Id}, 'Publicity', 0, '2025-02-03')",
            $"insert into office (member, node, role, since, began_on) values ({branch.Colleague.Id}, {branch.Id}, 'Organisation', 0, '2025-04-07')",
        ];
        foreach (var fact in facts)
        {
            await database.Execute(fact);
        }

        using var folder = new TemporaryFolder();
        await using var empty = await HubDatabase.OpenAsync(new StorageOptions { Data = folder["empty"] });
        using var file = TableFile.Open(
            new MemoryStream(
                (await hub.GetAsync(branch.Secretary, $"/api/nodes/{branch.Id}/{export}?numbers=true"))
                    .Expect(HttpStatusCode.OK)
                    .Bytes
            )
        );
        var verdict = RosterCheck.Run(file, StoredRoster.Empty, RosterOptions.Now(110_108) with { Today = today });
        Assert.Empty(verdict.Problems.Select(static problem => problem.Sentence(chinese: false)));
        await new RosterWriter(empty, TestDate.Clock).ImportAsync(verdict.Plan!);

        var stored = await StoredAsync(database);
        Assert.Equal(9, stored.Count);
        Assert.Equal(stored, await StoredAsync(empty));

        Task<IReadOnlyList<string>> StoredAsync(HubDatabase of) =>
            of.Query<string>(
                $"""
                select m.number || '|' || m.name || '|' || n.name || '|' || m.category || '|' || m.relation
                    || '|' || coalesce(m.phone, '') || '|' || coalesce(m.department, '') || '|' || coalesce(m.joined_on, '')
                    || '|' || coalesce(m.confirmed_on, '') || '|' || coalesce(m.arrived_on, '')
                    || '|' || coalesce(o.role, '') || '|' || coalesce(o.began_on, '')
                from node b join node n on b.id in (n.id, n.parent) join member m on m.node = n.id
                    left join office o on o.member = m.id
                where b.name = {branch.Name} order by m.number, o.role
                """
            );
    }
}

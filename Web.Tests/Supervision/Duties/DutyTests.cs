using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

[Trait("Database", "Both")]
public sealed class DutyTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_signature_does_the_duty_everywhere_and_an_amended_kind_moves_it()
    {
        var person = await hub.AddSecretaryAsync();
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update node set created_at = 0 where id = {person.Node}");
        using var secretary = await hub.CallAsync(person);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        var held = hub.Clock.Now().AddHours(-2);
        var id = (
            await secretary.PostAsync(
                $"/api/nodes/{person.Node}/backfills",
                $$"""
                {"requestId":"{{Moves.Request()}}","type":"themeDay","topic":"植树","heldAt":{{held.ToUnixTimeMilliseconds()}},"minutes":60,"present":["{{person.Id}}"]}
                """
            )
        ).Expect(HttpStatusCode.OK).Json.GetProperty("meeting").GetString();
        Assert.Equal((DutyIds.ThemeDay, "toSign"), await Proved());

        (
            await secretary.PostConfirmedAsync(
                $"/api/gatherings/{id}/minutes",
                """{"version":1,"remarks":"","duties":["lesson"]}"""
            )
        ).Expect(HttpStatusCode.BadRequest, "duty.not-named");
        (
            await secretary.PostConfirmedAsync(
                $"/api/gatherings/{id}/minutes",
                """{"version":1,"remarks":"","duties":["themeDay"]}"""
            )
        ).Expect(HttpStatusCode.OK);
        Assert.Equal((DutyIds.ThemeDay, "done"), await Proved());

        (
            await secretary.PostConfirmedAsync(
                $"/api/gatherings/{id}/minutes",
                """{"version":2,"remarks":"","reason":"是党课","type":"lesson"}"""
            )
        ).Expect(HttpStatusCode.OK);
        Assert.Equal((DutyIds.Lesson, "done"), await Proved());
        Assert.Equal(
            "lesson",
            (await secretary.GetAsync($"/api/gatherings/{id}")).Json.GetProperty("type").GetString()
        );

        async Task<(string?, string?)> Proved() =>
            Assert.Single(
                from row in (
                    await above.GetAsync($"/api/nodes/{person.Node}/duties?year={new HubCalendar().DateOf(held).Year}")
                )
                    .Json.GetProperty("rows")
                    .EnumerateArray()
                from cell in row.GetProperty("cells").EnumerateArray()
                where cell.TryGetProperty("proof", out var proof) && proof.GetString() == id
                select (row.GetProperty("id").GetString(), cell.GetProperty("state").GetString())
            );
    }

    [Fact]
    public async Task Of_two_officers_who_enter_or_plan_one_meeting_the_second_reads_who_was_first_and_the_next_proposal_follows_it()
    {
        var person = await hub.AddSecretaryAsync();
        using var secretary = await hub.CallAsync(person);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        var held = hub.Clock.Now().AddHours(-2).ToUnixTimeMilliseconds();
        (await Enter(secretary)).Expect(HttpStatusCode.OK);
        Assert.Contains(
            person.Name,
            (await Enter(above)).Expect(HttpStatusCode.Conflict, "gathering.twice").Json.ToString(),
            StringComparison.Ordinal
        );

        // In the last hours of a year nothing is proposed.
        var proposed = await Proposed();
        var opensAt = proposed ?? hub.Clock.Now().AddDays(2).ToUnixTimeMilliseconds();
        (await Plan(secretary)).Expect(HttpStatusCode.Created);
        (await Plan(above)).Expect(HttpStatusCode.Conflict, "gathering.twice");
        Assert.Equal(proposed + 3_600_000, await Proposed());

        Task<Reply> Enter(HubCaller by) =>
            by.PostAsync(
                $"/api/nodes/{person.Node}/backfills",
                $$"""
                {"requestId":"{{Moves.Request()}}","type":"themeDay","topic":"植树","heldAt":{{held}},"minutes":60,"present":["{{person.Id}}"]}
                """
            );

        Task<Reply> Plan(HubCaller by) =>
            by.PostAsync(
                "/api/gatherings",
                $$"""
                {"id":"{{Moves.NewId(
                    "g-"
                )}}","node":"{{person.Node}}","subtree":true,"type":"themeDay","topic":"植树","opensAt":{{opensAt}},"minutes":60}
                """
            );

        async Task<long?> Proposed() =>
            (await secretary.GetAsync($"/api/nodes/{person.Node}/duties/proposal?duty=lesson"))
                .Expect(HttpStatusCode.OK)
                .Json.TryGetProperty("opensAt", out var at)
                ? at.GetInt64()
                : null;
    }

    [Fact]
    public async Task The_desk_names_a_member_who_was_not_seen_to_who_keeps_the_file_and_the_look_is_on_record()
    {
        var person = await hub.AddMemberAsync();
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var elsewhere = await hub.CallAsync(Tenant.OfficerElsewhere);
        var (database, audit) = (
            hub.Services.GetRequiredService<HubDatabase>(),
            hub.Services.GetRequiredService<AuditQueries>()
        );
        Assert.Equal("""{"name":""}""", (await officer.GetAsync($"/api/unseen/{person.Id}/name")).Text);
        // After this the branch's lines are not worked out again until something happens there.
        await hub.Services.GetRequiredService<DutyUpdater>().Settle(Tenant.Branch);
        await database.Execute(
            $"insert into unseen (member, node, since, missed, line_at) values ({person.Id}, {Tenant.Branch}, 0, 1, 0)"
        );

        (await elsewhere.GetAsync($"/api/unseen/{person.Id}/name")).Expect(HttpStatusCode.NotFound);
        var before = await Looks();
        Assert.Equal(
            person.Name,
            (await officer.GetAsync($"/api/unseen/{person.Id}/name"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("name")
                .GetString()
        );
        Assert.Equal(before + 1, await Looks());
        await database.Execute($"delete from unseen where member = {person.Id}");

        async Task<int> Looks() =>
            (await audit.LooksAtAsync(person.Id, null, 50, default)).Count(static it => it.Action == "unseen.look");
    }

    [Fact]
    public async Task A_member_is_told_of_a_talk_can_deny_it_and_sees_who_looked_at_the_lists()
    {
        var person = await hub.AddMemberAsync();
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var member = await hub.CallAsync(person);
        Assert.Contains(
            person.Id,
            (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/duties/people?duty=talks")).Text,
            StringComparison.Ordinal
        );
        (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/unseen")).Expect(HttpStatusCode.OK);
        (
            await officer.PostAsync(
                $"/api/nodes/{Tenant.Branch}/talks",
                $$"""{"requestId":"{{Moves.Request()}}","member":"{{person.Id}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);

        var talk = (await member.GetAsync("/api/me/notices"))
            .Json.GetProperty("notices")
            .EnumerateArray()
            .Single(static it => it.GetProperty("kind").GetString() == "talk");
        (
            await member.PostAsync(
                $"/api/me/talks/{talk.GetProperty("id").GetString()}/deny",
                $$"""{"requestId":"{{Moves.Request()}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        Assert.True(
            (await member.GetAsync("/api/me/life")).Json.GetProperty("talks")[0].GetProperty("denied").GetBoolean()
        );

        var looks = await hub.Services.GetRequiredService<AuditQueries>().LooksAtAsync(person.Id, null, 50, default);
        Assert.Superset(
            new HashSet<string> { "duty.look", "unseen.look" },
            looks.Select(static it => it.Action).ToHashSet()
        );
    }

    [Fact]
    public async Task Meetings_that_are_entered_later_count_towards_a_long_absence()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (absent, node) = (await hub.AddMemberAsync(secretary.Node), $"/api/nodes/{secretary.Node}");
        foreach (var months in new[] { 7, 5, 1 })
        {
            await hub.DoAsync(
                secretary,
                $"{node}/backfills",
                new
                {
                    requestId = Moves.Request(),
                    type = "themeDay",
                    topic = $"活动{months}",
                    heldAt = hub.Clock.Now().AddMonths(-months).ToUnixTimeMilliseconds(),
                    minutes = 60,
                    present = new[] { secretary.Id },
                }
            );
        }

        var line = Assert.Single(
            (await hub.ReadAsync(secretary, $"{node}/unseen")).GetProperty("lines").EnumerateArray()
        );

        Assert.Equal(
            (absent.Id, 3, true),
            (
                line.GetProperty("member").GetString(),
                line.GetProperty("missed").GetInt32(),
                line.GetProperty("isCase").GetBoolean()
            )
        );
    }

    [Fact]
    public async Task Somebody_who_joined_the_Party_on_their_day_of_arrival_did_not_also_transfer_in()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (database, day) = (
            hub.Services.GetRequiredService<HubDatabase>(),
            HubCalendar.Usual.DateOf(hub.Clock.Now()).AddDays(-40)
        );
        await database.Execute($"update member set joined_on = {day}, arrived_on = {day} where id = {secretary.Id}");
        var branch = await hub.Services.GetRequiredService<IOrganisationStore>().Node(secretary.Node, default);

        var changes = await hub
            .Services.GetRequiredService<HandbookChanges>()
            .GetAll(branch!, new HandbookSpan(day, day));

        Assert.Equal(PeopleChangeKind.Joined, Assert.Single(changes).Kind);
    }
}

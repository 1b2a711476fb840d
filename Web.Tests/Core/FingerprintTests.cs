using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Http;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>What counts as the same content, and what is stored to tell.</summary>
[Trait("Database", "Both")]
public sealed class FingerprintTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Topics = "/api/topics";

    private readonly string _id = Moves.Request();

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task Other_content_is_refused_for_every_caller_with_the_first_answer()
    {
        var member = await hub.AddMemberAsync();
        using var caller = await hub.CallAsync(member);
        var first = (await caller.PostAsync(Topics, Topic("七点"))).Expect(HttpStatusCode.OK);
        var respelled = await caller.PostAsync(
            Topics,
            $$"""{ "text": "如题", "title": "\u4e03点", "more": 1, "node": "{{Tenant.Branch}}", "requestId": "{{_id}}" }"""
        );
        var changed = (await caller.PostAsync(Topics, Topic("八点"))).Expect(HttpStatusCode.Conflict);

        Assert.Null(first.Header("X-Hub-Repeat"));
        Assert.Equal((first.Text, "same"), (respelled.Text, respelled.Header("X-Hub-Repeat")));
        Assert.Equal("changed", changed.Header("X-Hub-Repeat"));
        var refusal = CommonRefusals.ContentChanged;
        Assert.Equal(
            $$"""{"rule":"request.changed","zh":"{{refusal.Zh}}","en":"{{refusal.En}}","first":{{first.Text}}}""",
            changed.Text
        );
        Assert.Equal(["七点"], await TitlesAsync(member));
        // A node of the release before finds it by that id.
        Assert.Equal([_id], await Database.Query<string>($"select id from command where actor = {member.Id}"));
    }

    [Fact]
    public async Task Of_versions_sent_at_once_only_the_stored_one_is_acknowledged()
    {
        var member = await hub.AddMemberAsync();
        using var caller = await hub.CallAsync(member);
        string[] titles = ["六点", "七点", "八点", "九点"];

        var replies = await Task.WhenAll(titles.Select(title => caller.PostAsync(Topics, Topic(title))));

        var stored = Assert.Single(await TitlesAsync(member));
        Assert.Equal(
            titles.Select(it => it == stored ? null : "request.changed"),
            replies.Select(static it => it.Rule)
        );
    }

    [Fact]
    public async Task After_a_week_the_fingerprint_is_gone_and_a_repeat_gets_the_first_answer()
    {
        var member = await hub.AddMemberAsync();
        using var caller = await hub.CallAsync(member);
        var first = await caller.PostAsync(Topics, Topic("七点"));
        var job = hub.Services.GetRequiredService<RetentionJob>();
        foreach (var (days, mark) in new[] { (6, "same"), (8, "unknown") })
        {
            await Database.Execute(
                $"update command set at = {hub.Clock.Now().AddDays(-days)} where actor = {member.Id}"
            );
            await Database.Execute($"delete from retention_run");
            await job.RunIfDue();
            Assert.Equal(mark, (await caller.PostAsync(Topics, Topic("七点"))).Header(Repeats.Mark));
        }

        var again = (await caller.PostAsync(Topics, Topic("八点"))).Expect(HttpStatusCode.OK);

        Assert.Equal((first.Text, "unknown"), (again.Text, again.Header(Repeats.Mark)));
    }

    [Fact]
    public async Task After_thirty_days_the_ids_go_in_any_amount_and_younger_ones_stay()
    {
        var member = await hub.AddMemberAsync();
        using var caller = await hub.CallAsync(member);
        var first = await caller.PostAsync(Topics, Topic("七点"));
        var (job, now) = (hub.Services.GetRequiredService<RetentionJob>(), hub.Clock.Now());
        await Database.Execute($"update command set at = {now.AddDays(-29)} where actor = {member.Id}");
        // What an upgrade finds: several steps' worth, and nearly all that the table holds.
        await Database.Execute(
            $"""
            with recursive old (n) as (select 1 union all select n + 1 from old where n < 1200)
            insert into command (actor, id, at, subject, result)
            select {member.Id}, 'r-' || cast(n as text), {now.AddDays(-31)}, 'old', '' from old
            """
        );
        await Database.Execute($"delete from retention_run");

        await job.RunIfDue();

        Assert.Equal([_id], await Database.Query<string>($"select id from command where actor = {member.Id}"));
        Assert.Empty((await job.Read()).Unusual);
        Assert.Equal(first.Text, (await caller.PostAsync(Topics, Topic("七点"))).Text);
    }

    [Fact]
    public async Task A_meeting_is_not_summoned_again_once_its_command_has_expired()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = Ids.New("g-");
        var summons = TestGatherings.Body(id);
        var first = await officer.PostAsync("/api/gatherings", summons);
        var head = await Database.First<long>($"select head from gathering where id = {id}");
        await hub.Services.GetRequiredService<RetentionJob>().Delete(DataKind.Commands, hub.Clock.Now().AddDays(31));
        Assert.Equal(0, await Database.First<long>($"select count(*) from command"));

        var again = await officer.PostAsync("/api/gatherings", summons);

        Assert.Equal((HttpStatusCode.Created, HttpStatusCode.Created), (first.Status, again.Status));
        Assert.Equal(head, await Database.First<long>($"select head from gathering where id = {id}"));
    }

    [Fact]
    public async Task A_file_is_part_of_the_content()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var address = $"/api/gatherings/{await hub.PlanAsync()}/papers?requestId={_id}&name=a.pdf";
        var marks = new List<string?>();
        foreach (var file in (string[])["%PDF-1.7 a", "%PDF-1.7 a", "%PDF-1.7 b"])
        {
            var content = new StringContent(file) { Headers = { ContentType = new("application/octet-stream") } };
            var reply = await officer.SendAsync(new HttpRequestMessage(HttpMethod.Post, address) { Content = content });
            marks.Add(reply.Header(Repeats.Mark));
        }

        Assert.Equal([null, "same", "changed"], marks);
    }

    private string Topic(string title) =>
        $$"""{"requestId":"{{_id}}","node":"{{Tenant.Branch}}","title":"{{title}}","text":"如题"}""";

    private Task<IReadOnlyList<string>> TitlesAsync(Person member) =>
        Database.Query<string>($"select title from forum_topic where member = {member.Id}");
}

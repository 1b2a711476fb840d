using System.Net;
using Grains.Core;
using Microsoft.Extensions.DependencyInjection;
using Storage;
using Web.Core;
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
        var refusal = Rulebook.ContentChanged;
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

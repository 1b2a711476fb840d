using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Study;

/// <summary>What is written below a study item, over two web nodes.</summary>
public sealed class ReflectionTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Text =
        "我们站点九个人三名党员,主题党日总排不开班。上个月改成交接班前二十分钟,一人讲一条,反而都来了。";

    [Fact]
    public async Task Of_two_equal_reflections_through_two_web_nodes_the_first_stored_wins_and_who_has_the_item_open_is_told()
    {
        await using var second = await WebNode.StartAsync(hub);
        var item = await PublishAsync();
        using var here = await OpenAsync(hub.Origin, Tenant.Member);
        using var there = await OpenAsync(second.Origin, Tenant.NonRegistered);
        using var reader = await OpenAsync(second.Origin, Tenant.Activist);
        Assert.Equal("ok", HubSocket.OutcomeOf(await reader.InvokeAsync("WatchItem", $"\"{item}\"", "true")));

        var answers = await Task.WhenAll(PostAsync(here), PostAsync(there));
        Assert.Equal(
            ["alike", "point"],
            answers.Select(static answer => answer.GetProperty("worth").GetString()).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            "point",
            answers.MinBy(static answer => answer.GetProperty("seq").GetInt64()).GetProperty("worth").GetString()
        );

        var seen = new HashSet<long>();
        while (seen.Count < 2)
        {
            var changed = (await reader.HearAsync("reflections")).GetProperty("changed").EnumerateArray().ToList();
            Assert.All(changed, static it => Assert.Equal(Text, it.GetProperty("text").GetString()));
            // Why one earned nothing is its author's alone.
            Assert.All(changed, static it => Assert.False(it.TryGetProperty("worth", out _)));
            seen.UnionWith(changed.Select(static it => it.GetProperty("seq").GetInt64()));
        }

        Task<JsonElement> PostAsync(HubSocket socket) =>
            socket.InvokeAsync("Post", $"\"{item}\"", $$"""{"clientId":"c-1","text":"{{Text}}"}""");
    }

    [Fact]
    public async Task A_full_node_collects_reflections_until_their_time_is_up_or_many_wait()
    {
        var (item, clock) = (await PublishAsync(), new FakeClock());
        var pace = new Pace(clock);
        for (var second = 0; second < 20; second++)
        {
            clock.Advance(TimeSpan.FromSeconds(1));
            pace.Adjust(TimeSpan.FromSeconds(second));
        }

        using var reader = await OpenAsync(hub.Origin, Tenant.Activist);
        // Once it has answered, the hub knows the connection.
        await reader.InvokeAsync("Hello", "{}");
        var watches = new ReflectionWatches(hub.Services.GetRequiredService<Reflections>(), pace, clock);
        foreach (var page in hub.Services.GetRequiredService<HubConnections>().GetAll(Tenant.Activist.Id))
        {
            Assert.Null(await watches.Watch(page, page.Actor, item));
        }

        await PostAsync(1);
        Assert.Equal(1, await CountPushedAsync());
        await PostAsync(2);
        clock.Advance(TimeSpan.FromSeconds(1));
        await watches.PushChanges();
        Assert.Equal(2, await CountPushedAsync());
        await PostAsync(ReflectionWatches.MaxWaiting);
        Assert.Equal(ReflectionWatches.MaxWaiting, await CountPushedAsync());

        async Task PostAsync(int count)
        {
            for (var nth = 0; nth < count; nth++)
            {
                using var writer = await OpenAsync(hub.Origin, await hub.AddMemberAsync());
                const string Post = """{"clientId":"c-1","text":"说得好"}""";
                Assert.Equal("ok", HubSocket.OutcomeOf(await writer.InvokeAsync("Post", $"\"{item}\"", Post)));
                await watches.PushChanges();
            }
        }

        async Task<int> CountPushedAsync() =>
            (await reader.HearAsync("reflections")).GetProperty("changed").GetArrayLength();
    }

    [Fact]
    public async Task A_recording_below_an_item_is_heard_by_its_readers_until_it_is_taken_back_and_a_hidden_one_by_officers_alone()
    {
        var item = await PublishAsync();
        using var member = await hub.CallAsync(Tenant.Member);
        using var reader = await hub.CallAsync(Tenant.NonRegistered);
        using var stranger = await hub.CallAsync(Tenant.OffRoster);
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var socket = await OpenAsync(hub.Origin, Tenant.Member);
        using var desk = await OpenAsync(hub.Origin, Tenant.Officer);
        (await stranger.SendAsync(Clips.Upload(item, "voice", SampleRecordings.Mp3(15), 15))).Expect(
            HttpStatusCode.NotFound
        );

        var (first, path) = await SpeakAsync("c-1", 15, "point");
        (await reader.GetAsync(path)).Expect(HttpStatusCode.OK);
        (await stranger.GetAsync(path)).Expect(HttpStatusCode.NotFound);
        Assert.Equal("ok", HubSocket.OutcomeOf(await desk.InvokeAsync("Hide", $"\"{item}\"", $"{first}", "\"离题\"")));
        (await reader.GetAsync(path)).Expect(HttpStatusCode.NotFound);
        (await officer.GetAsync(path)).Expect(HttpStatusCode.OK);

        (var second, path) = await SpeakAsync("c-2", 14, "silent");
        Assert.Equal("ok", HubSocket.OutcomeOf(await socket.InvokeAsync("TakeBack", $"\"{item}\"", $"{second}")));
        (await officer.GetAsync(path)).Expect(HttpStatusCode.NotFound);

        async Task<(long Seq, string Path)> SpeakAsync(string id, int seconds, string worth)
        {
            var clip = (await member.SendAsync(Clips.Upload(item, "voice", SampleRecordings.Mp3(seconds), seconds: 60)))
                .Expect(HttpStatusCode.Created)
                .Json;
            var answer = await socket.InvokeAsync(
                "Post",
                $"\"{item}\"",
                $$"""{"clientId":"{{id}}","clip":{{clip.GetRawText()}}}"""
            );
            Assert.Equal(worth, answer.GetProperty("worth").GetString());
            return (answer.GetProperty("seq").GetInt64(), $"/api/media/{clip.GetProperty("media").GetString()}");
        }
    }

    private async Task<HubSocket> OpenAsync(string origin, Person person)
    {
        using var caller = await hub.CallAsync(person);
        return await HubSocket.OpenAsync(origin, caller.Token, origin);
    }

    private async Task<string> PublishAsync()
    {
        var (study, id) = (hub.Services.GetRequiredService<StudyService>(), $"s-{Guid.NewGuid().ToString("N")[..22]}");
        var (writer, editor) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.OfficerAbove));
        var text = new SaveItem(
            0,
            Tenant.Branch,
            StudyColumn.Basics,
            "主题党日",
            "党支部应当每月开展1次主题党日。",
            null,
            null,
            null,
            false,
            false,
            null,
            null,
            null,
            null
        );
        Assert.Null((await study.Save(writer, id, text)).Refusal);
        Assert.Null(await study.Submit(writer, id, new StepItem($"{id}-1", 1)));
        Assert.Null(await study.Release(editor, id, new StepItem($"{id}-2", 1)));
        return id;
    }
}

using System.Net;
using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Study;
using Web.Tests.Support;

namespace Web.Tests.Study;

/// <summary>Other platforms, as the simulator plays them.</summary>
public sealed partial class StudyTests
{
    private readonly Simulator _simulator = new(hub.Clock);
    private WebApplication? _gateway;

    private PlayedPost[] Shown => _simulator.Platforms.Shown;

    [Fact]
    public async Task Corrections_and_withdrawals_follow_to_other_platforms_or_are_listed_for_removal_by_hand()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var item = await PublishAsync("初稿");
        (await officer.PostAsync($"/api/study/items/{item}/platforms", On("weibo"))).Expect(
            HttpStatusCode.Conflict,
            "study.not-open"
        );
        Assert.Null(await TryReleaseAsync(item, await AddPictureAsync(item), open: true));
        await PostAsync(item, "weChat", "weibo", "video");
        Assert.Equal([PostState.Published, PostState.Published, PostState.Published], await SyncAsync(item));
        Assert.Equal([1, 1, 1], Shown.Select(static it => it.Text.Pictures.Count));

        Assert.Null(await TryReleaseAsync(item, "更正稿", open: true));
        Assert.Equal([PostState.Published, PostState.RemoveByHand, PostState.RemoveByHand], await SyncAsync(item));
        Assert.Equal(
            ContentPlatform.WeChat,
            Assert.Single(Shown, static it => it.Text is { Body: "更正稿", Correction: "数字有误" }).Platform
        );

        await WithdrawAsync(item);
        Assert.Equal([PostState.Removed, PostState.Removed, PostState.RemoveByHand], await SyncAsync(item));
        Assert.Equal(ContentPlatform.Video, Assert.Single(Shown).Platform);
        Assert.NotNull(await officer.WaitingAsync("platform"));
        (await officer.PostAsync($"/api/study/items/{item}/platforms/removed", On("video"))).Expect(
            HttpStatusCode.NoContent
        );
        Assert.Null(await officer.WaitingAsync("platform"));
    }

    [Fact]
    public async Task A_lost_answer_a_restart_and_a_second_click_never_post_twice()
    {
        var item = await PublishAsync("一篇", open: true);
        _simulator.Faults = new ProviderFaults(Loses: true);
        await PostAsync(item, "weibo", "weibo");
        Assert.Equal([PostState.Pending], await SyncAsync(item));
        Assert.Single(Shown);

        _simulator.Faults = new ProviderFaults();
        await PostAsync(item, "weibo");
        Assert.Equal([PostState.Published], await SyncAsync(item, minutes: 1));
        Assert.Single(Shown);
    }

    [Fact]
    public async Task An_item_withdrawn_while_it_is_being_posted_is_removed_and_listed_while_the_platform_is_down()
    {
        var item = await PublishAsync("一篇", open: true);
        _simulator.Faults = new ProviderFaults(Hangs: true);
        await PostAsync(item, "weibo");
        var posting = SyncAsync(item);
        await _simulator.Stuck;
        await WithdrawAsync(item);
        _simulator.Faults = new ProviderFaults(Busy: true);
        await posting;
        Assert.Single(Shown);

        Assert.Equal([PostState.Pending], await SyncAsync(item));
        Assert.Equal([PostState.RemoveByHand], await SyncAsync(item, minutes: 10));
        _simulator.Faults = new ProviderFaults();
        Assert.Equal([PostState.Removed], await SyncAsync(item, minutes: 1));
        Assert.Empty(Shown);
    }

    [Fact]
    public async Task A_post_waits_for_its_items_time_and_the_platforms_limit_and_goes_when_the_item_is_no_longer_open()
    {
        var (first, planned) = (
            await PublishAsync("一篇", open: true),
            await PublishAsync(new string('长', 1_001), open: true, at: hub.Clock.GetUtcNow().AddHours(1))
        );
        await PostAsync(first, "weChat");
        await PostAsync(planned, "weChat", "weibo", "video");
        Assert.Equal([PostState.Pending, PostState.Pending, PostState.Pending], await SyncAsync(planned));
        Assert.Equal(
            [PostState.Pending, PostState.Published, PostState.Refused],
            await SyncAsync(planned, minutes: 60)
        );
        Assert.Equal(
            [PostState.Published, PostState.Published, PostState.Refused],
            await SyncAsync(planned, minutes: 24 * 60)
        );

        Assert.Null(await TryReleaseAsync(planned, "只给本支部"));
        Assert.Equal([PostState.Removed, PostState.Removed, PostState.Refused], await SyncAsync(planned));
        Assert.Equal("一篇", Assert.Single(Shown).Text.Body);
    }

    private static string On(string platform) => $$"""{"requestId":"{{Moves.Request()}}","platform":"{{platform}}"}""";

    private async Task PostAsync(string item, params string[] platforms)
    {
        _gateway ??= await Simulator.StartAsync(_simulator, 0, default);
        var settings = hub.Services.GetRequiredService<IOptions<PlatformOptions>>().Value;
        (settings.Gateway, settings.Secret) = (
            new Uri(_gateway.Urls.First() + PlatformsPlayed.Path),
            PlatformsPlayed.Secret
        );
        using var officer = await hub.CallAsync(Tenant.Officer);
        Assert.All(
            await Task.WhenAll(platforms.Select(it => officer.PostAsync($"/api/study/items/{item}/platforms", On(it)))),
            static it => it.Expect(HttpStatusCode.NoContent)
        );
    }

    /// <summary>
    /// Runs one round on a new instance, as after a restart. Returns the states in the order 公众号, 微博, video.
    /// </summary>
    private async Task<IEnumerable<PostState>> SyncAsync(string item, int minutes = 0)
    {
        hub.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await ActivatorUtilities.CreateInstance<PlatformSync>(hub.Services).Round();
        var view = await hub
            .Services.GetRequiredService<PlatformPosts>()
            .Find(await hub.ActorAsync(Tenant.Officer), item);
        return view!.Posts.OrderBy(static it => it.Platform).Select(static it => it.State);
    }
}

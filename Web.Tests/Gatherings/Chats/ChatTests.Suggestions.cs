using System.Net;
using System.Text.Json;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class ChatTests
{
    [Fact]
    public async Task An_own_message_becomes_a_suggestion_that_its_owner_answers_within_15_working_days()
    {
        await using var author = await RoomClient.EnterAsync(_hub, Tenant.Spare, Branch);
        using var member = await _hub.CallAsync(Tenant.Spare);
        using var owner = await _hub.CallAsync(Tenant.OfficerAbove);
        var seq = Seq(await author.PostAsync(Id(), "食堂晚上多开半小时"));
        (await SuggestAsync(Tenant.Member, Branch, seq, Tenant.Officer)).Expect(HttpStatusCode.NotFound);
        (await SuggestAsync(Tenant.Spare, Branch, seq, Tenant.OfficerElsewhere)).Expect(
            HttpStatusCode.BadRequest,
            "suggestion.owner"
        );
        var twice = await Task.WhenAll(
            SuggestAsync(Tenant.Spare, Branch, seq, Tenant.OfficerAbove),
            SuggestAsync(Tenant.Spare, Branch, seq, Tenant.OfficerAbove)
        );
        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.Conflict], twice.Select(static it => it.Status).Order());

        var waiting = (await owner.WaitingAsync("case"))!.Value;
        var (days, at) = (
            _hub.Services.GetRequiredService<WorkingDays>(),
            DateTimeOffset.FromUnixTimeMilliseconds(waiting.GetProperty("since").GetInt64())
        );
        Assert.Equal(days.EndOf(at, 15).ToUnixTimeMilliseconds(), waiting.GetProperty("due").GetInt64());
        Assert.Contains(
            """{"figure":"suggestions","count":1}""",
            (await member.GetAsync($"/api/me/month?month={days.Calendar.DateOf(at):yyyy-MM}")).Text,
            StringComparison.Ordinal
        );
        (await TakeAsync("accept")).Expect(HttpStatusCode.NoContent);
        (await TakeAsync("answer", "planned")).Expect(HttpStatusCode.BadRequest, "case.promise");
        (await TakeAsync("answer", "planned", days.Calendar.DateOf(at).AddDays(7))).Expect(HttpStatusCode.NoContent);
        Assert.NotNull(await owner.WaitingAsync("case"));
        (await TakeAsync("answer", "done")).Expect(HttpStatusCode.NoContent);
        Assert.Null(await owner.WaitingAsync("case"));
        Assert.Contains(
            $"{waiting.GetProperty("id")}",
            (await member.GetAsync("/api/me/notices")).Text,
            StringComparison.Ordinal
        );

        Task<Reply> TakeAsync(string step, string? outcome = null, DateOnly? day = null) =>
            owner.PostAsync(
                $"/api/cases/{waiting.GetProperty("id")}/steps",
                JsonSerializer.Serialize(
                    new
                    {
                        requestId = Id(),
                        step,
                        answer = new
                        {
                            outcome,
                            day,
                            findings = "夜班多",
                            decision = "延长",
                            rule = "食堂合同",
                            remedy = "可以反馈",
                        },
                    }
                )
            );
    }

    [Fact]
    public async Task Similar_suggestions_are_shown_before_sending_but_only_to_people_who_can_read_their_messages()
    {
        var group = await GroupAsync();
        var chat = RoomId.OfChat(group);
        await using var founder = await RoomClient.EnterAsync(_hub, Tenant.NonRegistered, chat);
        await MakeAsync("站点门口装一个充电柜吧");
        _hub.Clock.Advance(TimeSpan.FromSeconds(1));
        await DoAsync(group, Tenant.Activist, new JoinVirtual(Virtuals.Request(), 1));
        await MakeAsync("站点门口装两个充电柜");
        await MakeAsync("雨披该换新的了");

        await using var late = await RoomClient.EnterAsync(_hub, Tenant.Activist, chat);
        using var caller = await _hub.CallAsync(Tenant.Activist);
        var draft = await caller.PostAsync(
            "/api/suggestions/draft",
            JsonSerializer.Serialize(new { chat, seq = Seq(await late.PostAsync(Id(), "站点门口装一个充电柜")) })
        );
        var similar = Assert.Single(draft.Json.GetProperty("similar").EnumerateArray());
        Assert.Equal("站点门口装两个充电柜", similar.GetProperty("text").GetString());
        var path = $"/api/suggestions/{similar.GetProperty("id")}";
        (
            await caller.PostAsync($"{path}/follow", JsonSerializer.Serialize(new { requestId = Id(), follows = true }))
        ).Expect(HttpStatusCode.NoContent);
        (await caller.GetAsync(path)).Expect(HttpStatusCode.OK);
        Assert.Single((await caller.GetAsync("/api/me/cases")).Json.GetProperty("items").EnumerateArray());
        await DoAsync(group, Tenant.Activist, new LeaveVirtual(Virtuals.Request()));
        (await caller.GetAsync(path)).Expect(HttpStatusCode.NotFound);
        Assert.Empty((await caller.GetAsync("/api/me/cases")).Json.GetProperty("items").EnumerateArray());

        async Task MakeAsync(string text) =>
            (
                await SuggestAsync(Tenant.NonRegistered, chat, Seq(await founder.PostAsync(Id(), text)), Tenant.Officer)
            ).Expect(HttpStatusCode.OK);
    }

    private async Task<Reply> SuggestAsync(Person author, string chat, long seq, Person owner)
    {
        using var caller = await _hub.CallAsync(author);
        return await caller.PostAsync(
            "/api/suggestions",
            JsonSerializer.Serialize(
                new
                {
                    requestId = Id(),
                    chat,
                    seq,
                    owner = owner.Id,
                }
            )
        );
    }
}

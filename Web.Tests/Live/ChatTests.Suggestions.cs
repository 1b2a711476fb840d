using System.Net;
using System.Text.Json;
using Grains.Chats;
using Grains.Time;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Web.Tests.Support;

namespace Web.Tests.Live;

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
        (await SuggestAsync(Tenant.Spare, Branch, seq, Tenant.OfficerElsewhere)).Expect(HttpStatusCode.BadRequest, "suggestion.owner");
        var twice = await Task.WhenAll(SuggestAsync(Tenant.Spare, Branch, seq, Tenant.OfficerAbove), SuggestAsync(Tenant.Spare, Branch, seq, Tenant.OfficerAbove));
        Assert.Equal([HttpStatusCode.NoContent, HttpStatusCode.Conflict], twice.Select(static it => it.Status).Order());

        var waiting = (await owner.WaitingAsync("suggestion"))!.Value;
        var (calendar, at) = (new HubCalendar(), DateTimeOffset.FromUnixTimeMilliseconds(waiting.GetProperty("since").GetInt64()));
        Assert.Equal(_hub.Services.GetRequiredService<WorkingDays>().EndOf(at, 15).ToUnixTimeMilliseconds(), waiting.GetProperty("due").GetInt64());
        Assert.Contains("""{"figure":"suggestions","count":1}""", (await member.GetAsync($"/api/me/month?month={calendar.DateOf(at):yyyy-MM}")).Text, StringComparison.Ordinal);
        (await AnswerAsync("declined")).Expect(HttpStatusCode.BadRequest, "suggestion.answer");
        (await AnswerAsync("planned")).Expect(HttpStatusCode.BadRequest, "suggestion.answer");
        (await AnswerAsync("planned", calendar.DateOf(at).AddDays(7))).Expect(HttpStatusCode.NoContent);
        Assert.NotNull(await owner.WaitingAsync("suggestion"));
        (await AnswerAsync("done")).Expect(HttpStatusCode.NoContent);
        (await AnswerAsync("done")).Expect(HttpStatusCode.Conflict, "suggestion.closed");
        Assert.Null(await owner.WaitingAsync("suggestion"));
        Assert.Contains("suggestionAnswered", (await member.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);

        Task<Reply> AnswerAsync(string state, DateOnly? day = null) =>
            owner.PostAsync($"/api/suggestions/{waiting.GetProperty("id")}/answer", JsonSerializer.Serialize(new { requestId = Id(), state, day }));
    }

    [Fact]
    public async Task Similar_suggestions_are_shown_before_sending_but_only_to_people_who_can_read_their_messages()
    {
        var group = await GroupAsync();
        var chat = Chat.IdOf(group);
        await using var founder = await RoomClient.EnterAsync(_hub, Tenant.NonRegistered, chat);
        await MakeAsync("站点门口装一个充电柜吧");
        _hub.Clock.Advance(TimeSpan.FromSeconds(1));
        await DoAsync(group, Tenant.Activist, new JoinVirtual(Virtuals.Request(), 1));
        await MakeAsync("站点门口装两个充电柜");
        await MakeAsync("雨披该换新的了");

        await using var late = await RoomClient.EnterAsync(_hub, Tenant.Activist, chat);
        using var caller = await _hub.CallAsync(Tenant.Activist);
        var draft = await caller.GetAsync($"/api/chats/{chat}/suggestions/draft?seq={Seq(await late.PostAsync(Id(), "站点门口装一个充电柜"))}");
        var similar = Assert.Single(draft.Json.GetProperty("similar").EnumerateArray());
        Assert.Equal("站点门口装两个充电柜", similar.GetProperty("text").GetString());
        (await caller.PostAsync($"/api/suggestions/{similar.GetProperty("id")}/follow")).Expect(HttpStatusCode.NoContent);
        Assert.Single((await caller.GetAsync("/api/suggestions")).Json.GetProperty("mine").EnumerateArray());
        await DoAsync(group, Tenant.Activist, new LeaveVirtual(Virtuals.Request()));
        Assert.Empty((await caller.GetAsync("/api/suggestions")).Json.GetProperty("mine").EnumerateArray());

        async Task MakeAsync(string text) =>
            (await SuggestAsync(Tenant.NonRegistered, chat, Seq(await founder.PostAsync(Id(), text)), Tenant.Officer)).Expect(HttpStatusCode.NoContent);
    }

    private async Task<Reply> SuggestAsync(Person author, string chat, long seq, Person owner)
    {
        using var caller = await _hub.CallAsync(author);
        return await caller.PostAsync($"/api/chats/{chat}/suggestions", JsonSerializer.Serialize(new { requestId = Id(), seq, owner = owner.Id }));
    }
}

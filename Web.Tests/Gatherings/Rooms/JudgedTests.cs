using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>What was said and is judged: who learns of it, while the room is open and after.</summary>
[Trait("Database", "Both")]
public sealed class JudgedTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task No_answer_of_the_audit_names_who_flagged()
    {
        var (id, seq) = await SaidAsync();
        await hub.SubmitAsync(id, new Flag(await hub.ActorAsync(Tenant.NonRegistered), seq, "离题"));
        using var officer = await hub.SignInAsync(Tenant.Officer);

        var flags = (await officer.GetAsync($"/api/gatherings/{id}/flags")).Expect(HttpStatusCode.OK).Text;
        var audit = (await officer.GetAsync("/api/audit?kind=message")).Expect(HttpStatusCode.OK).Text;

        foreach (var text in new[] { flags, audit })
        {
            Assert.Contains(text == flags ? $"\"seq\":{seq}" : "message.read-flags", text, StringComparison.Ordinal);
            Assert.DoesNotContain(Tenant.NonRegistered.Id, text, StringComparison.Ordinal);
            Assert.DoesNotContain(
                JsonEncodedText.Encode(Tenant.NonRegistered.Name).ToString(),
                text,
                StringComparison.OrdinalIgnoreCase
            );
        }

        Assert.DoesNotContain(await Audit.OfAsync(hub, id), static line => line.Actor == Tenant.NonRegistered.Id);
    }

    [Fact]
    public async Task A_look_at_flags_is_on_record_once_for_each_that_shows_something_new()
    {
        var (id, seq) = await SaidAsync();
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var first = (await officer.GetAsync($"/api/gatherings/{id}/flags"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("version")
            .GetString();
        (await officer.GetAsync($"/api/gatherings/{id}/flags?known={first}")).Expect(HttpStatusCode.NoContent);
        await hub.SubmitAsync(id, new Flag(await hub.ActorAsync(Tenant.NonRegistered), seq, "离题"));
        var second = (await officer.GetAsync($"/api/gatherings/{id}/flags?known={first}"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("version")
            .GetString();
        (await officer.GetAsync($"/api/gatherings/{id}/flags?known={second}")).Expect(HttpStatusCode.NoContent);

        Assert.Equal(
            2,
            (await Audit.OfAsync(hub, id)).Count(static line => line == (Tenant.Officer.Id, "message.read-flags"))
        );
    }

    [Fact]
    public async Task After_the_end_an_author_is_told_of_a_hiding_and_finds_it_later_and_officers_find_what_waits()
    {
        var (id, seq) = await SaidAsync();
        await hub.SubmitAsync(
            id,
            new Flag(await hub.ActorAsync(Tenant.NonRegistered), seq, "离题"),
            new Close(await hub.ActorAsync(Tenant.Officer))
        );
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        using var elsewhere = await hub.SignInAsync(Tenant.OfficerElsewhere);
        using var author = await hub.SignInAsync(Tenant.Member);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var (others, before) = (await WaitingAsync(elsewhere), await WaitingAsync(above) - 1);
        Assert.Equal((before + 1, 0), (await WaitingAsync(officer), await WaitingAsync(author)));

        await using var phone = await RoomClient.ConnectAsync(hub, Tenant.Member);
        await using var desk = await RoomClient.ConnectAsync(hub, Tenant.Officer);
        Assert.True((await desk.Hub.Ask("Hide", id, seq, "与主题无关")).GetProperty("ok").GetBoolean());
        Assert.Equal(id, (await phone.EventAsync("notice")).GetProperty("id").GetString());

        Assert.Equal(before, await WaitingAsync(above));
        var hidden = (await NoticeAsync(author, id))!.Value;
        Assert.Equal(
            ("hidden", "hidden", "与主题无关"),
            (Word(hidden, "kind"), Word(hidden, "verdict"), Word(hidden, "why"))
        );
        Assert.True((await phone.Hub.Ask("Appeal", id, seq, "断章取义")).GetProperty("ok").GetBoolean());
        Assert.Equal("appealed", Word((await NoticeAsync(author, id))!.Value, "verdict"));
        Assert.Equal(
            seq,
            (await author.GetAsync($"/api/gatherings/{id}"))
                .Json.GetProperty("mine")
                .GetProperty("appealed")[0]
                .GetInt64()
        );
        Assert.Equal((before + 1, before), (await WaitingAsync(above), await WaitingAsync(officer)));
        await hub.SubmitAsync(id, new DecideAppeal(await hub.ActorAsync(Tenant.OfficerAbove), seq, true, ""));
        Assert.Equal("restored", Word((await NoticeAsync(author, id))!.Value, "verdict"));
        Assert.Equal((before, others), (await WaitingAsync(above), await WaitingAsync(elsewhere)));
    }

    [Fact]
    public async Task Minutes_tell_nothing_of_what_was_said_and_who_was_answered_most()
    {
        var (id, seq) = await SaidAsync("well said");
        await hub.SubmitAsync(
            id,
            new React(await hub.ActorAsync(Tenant.NonRegistered), seq, "👍", true),
            new Close(await hub.ActorAsync(Tenant.Officer))
        );
        using var officer = await hub.SignInAsync(Tenant.Officer);
        (await officer.PostConfirmedAsync($"/api/gatherings/{id}/minutes", """{"version":1}""")).Expect(
            HttpStatusCode.OK
        );

        using var member = await hub.SignInAsync(Tenant.Member);
        var read = (await member.GetAsync($"/api/gatherings/{id}/minutes")).Expect(HttpStatusCode.OK).Text;
        Assert.Contains("\"signedBy\"", read, StringComparison.Ordinal);
        Assert.DoesNotContain("well said", read, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_instructs_a_branch_reads_the_pages_of_the_rooms_that_they_may_enter()
    {
        var id = await hub.OpenAsync();
        using var instructor = await hub.SignInAsync(Tenant.OffRoster);
        (await instructor.GetAsync($"/api/gatherings/{id}")).Expect(HttpStatusCode.NotFound);
        var offices = hub.Services.GetRequiredService<OfficeService>();
        var officer = await hub.ActorAsync(Tenant.Officer);
        Assert.Null(
            await offices.Appoint(
                officer,
                Tenant.Branch,
                new Appoint(Moves.Request(), Tenant.OffRoster.Id, Role.Instructor, 1)
            )
        );
        try
        {
            await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(Tenant.OffRoster), "d-1"));
            var page = (await instructor.GetAsync($"/api/gatherings/{id}")).Expect(HttpStatusCode.OK).Json;
            Assert.False(page.GetProperty("mine").GetProperty("officer").GetBoolean());
            foreach (
                var (path, status) in new[]
                {
                    ("log", HttpStatusCode.OK),
                    ("minutes", HttpStatusCode.OK),
                    ("roster", HttpStatusCode.Forbidden),
                    ("flags", HttpStatusCode.Forbidden),
                }
            )
            {
                (await instructor.GetAsync($"/api/gatherings/{id}/{path}")).Expect(status);
            }
        }
        finally
        {
            await offices.End(
                officer,
                Tenant.Branch,
                new EndOffice(Moves.Request(), Tenant.OffRoster.Id, Role.Instructor, "测试完毕")
            );
        }
    }

    [Fact]
    public async Task An_old_hiding_costs_no_reading_until_its_appeal_is_decided()
    {
        var (id, seq) = await SaidAsync();
        var author = await hub.ActorAsync(Tenant.Member);
        var source = hub
            .Services.GetServices<INoticeSource>()
            .Single(static it => it.GetType().Name == "ModerationNoticeSource");
        await hub.SubmitAsync(id, new Hide(await hub.ActorAsync(Tenant.Officer), seq, "与主题无关"));
        await hub.SubmitAsync(id, new Appeal(author, seq, "断章取义"));
        hub.Clock.Elapse(TimeSpan.FromSeconds(2));
        var now = hub.Clock.GetUtcNow();

        Assert.Equal((true, 1), await NewsAsync(now.AddHours(-1)));
        Assert.Equal((false, 0), await NewsAsync(now.AddSeconds(-1)));
        await hub.SubmitAsync(id, new DecideAppeal(await hub.ActorAsync(Tenant.OfficerAbove), seq, true, ""));
        Assert.Equal((true, 1), await NewsAsync(now.AddSeconds(-1)));

        async Task<(bool HasSign, int Notices)> NewsAsync(DateTimeOffset since)
        {
            var request = new NoticeRequest(author, since, now);
            return (
                await hub
                    .Services.GetRequiredService<HubDatabase>()
                    .First<bool>($"select case when {source.Sign(request)} then 1 else 0 end"),
                (await source.Read(request, default)).Count(it => it.Id == $"{id}/{seq}")
            );
        }
    }

    private async Task<(string Gathering, long Seq)> SaidAsync(string text = "不当言论")
    {
        var id = await hub.OpenAsync();
        var (member, other) = (await hub.ActorAsync(Tenant.Member), await hub.ActorAsync(Tenant.NonRegistered));
        var answers = await hub.SubmitAsync(
            id,
            new Enter(member, "d-1"),
            new Enter(other, "d-1"),
            new Post(member, "c-1", text, null, null)
        );
        return (id, answers[^1].Seq);
    }

    private static async Task<JsonElement?> NoticeAsync(HubCaller caller, string gathering) =>
        (await caller.GetAsync("/api/me/notices"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("notices")
            .EnumerateArray()
            .Where(it => it.GetProperty("id").GetString()!.StartsWith(gathering, StringComparison.Ordinal))
            .Select(static it => (JsonElement?)it)
            .SingleOrDefault();

    /// <summary>Gatherings with flags and appeals that wait for the caller.</summary>
    private static async Task<int> WaitingAsync(HubCaller caller) =>
        await caller.WaitingAsync("flags") is { } row ? row.GetProperty("count").GetInt32() : 0;

    private static string? Word(JsonElement notice, string name) => notice.GetProperty(name).GetString();
}

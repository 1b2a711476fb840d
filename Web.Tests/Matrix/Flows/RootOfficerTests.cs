using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Web.Tests.Matrix;

/// <summary>What the officers of a hub of one branch do where nobody stands above them.</summary>
[Trait("Tier", "gate")]
public sealed class RootOfficerTests : IAsyncLifetime
{
    private readonly OneBranchHub _hub = new();

    public Task InitializeAsync() => _hub.InitializeAsync();

    public Task DisposeAsync() => _hub.DisposeAsync();

    [Fact]
    public async Task Of_two_officers_the_one_who_hid_the_others_message_answers_the_appeal()
    {
        var play = Play();
        await play.PlayAsync(
            "insert into office (member, node, role, since) values ('$member', 'b-one', 'Organisation', 0)",
            """officer Post ["$chat",{"clientId":"c-1","text":"这条会被隐藏"}]""",
            "seq = $.seq",
            """member Hide ["$chat",$seq,"离题"]""",
            """officer Appeal ["$chat",$seq,"没有离题"]"""
        );
        Assert.Equal((0, 1), (await ChatMattersAsync("officer"), await ChatMattersAsync("member")));

        await play.PlayAsync(
            """member POST /api/chats/$chat/judge {"seq":$seq,"stands":false,"reason":"上级同意隐藏"}"""
        );

        await play.PlayAsync("officer GET /api/me/notices");
        Assert.Equal("denied 上级同意隐藏", play.Expand("$.notices.0.verdict $.notices.0.why"));
        Assert.Equal(0, await ChatMattersAsync("member"));
    }

    [Fact]
    public async Task A_report_of_the_only_officers_message_is_refused_with_the_way_on()
    {
        var play = Play();
        await play.PlayAsync("""officer Post ["$chat",{"clientId":"c-1","text":"书记的话"}]""", "seq = $.seq");

        Assert.Equal("chat.no-judge", (await play.TryAsync("""member Flag ["$chat",$seq,"不当"]""")).Rule);
    }

    [Fact]
    public async Task The_top_secretary_hands_over_only_to_somebody_who_has_signed_in()
    {
        const string Handover =
            """officer POST /api/nodes/b-one/offices {"member":"$member","role":"secretary","years":3,"reason":"改选","replaces":"$officer"}""";
        var play = Play();
        await play.PlayAsync("delete from credential where member = '$member'");

        Assert.Equal("office.successor", (await play.TryAsync(Handover)).Rule);

        await play.PlayAsync(
            "member GET /api/me",
            "insert into dues_request (id, member, kind, state, desk, since, quarters, barred, note, answer, at, issued_by, is_reset) values ('d-1', '$member', 'Identity', 'Pending', 'b-one', '$today', 0, 'm-one4', '', '', $now, 'm-one4', 0)"
        );
        Assert.Equal("office.successor", (await play.TryAsync(Handover)).Rule);

        await play.PlayAsync(
            "update dues_request set barred = '$officer', issued_by = '$officer'",
            "update credential set must_change = 1, code_until = $in130 where member = '$member'"
        );
        Assert.Equal("office.successor", (await play.TryAsync(Handover)).Rule);

        // An account that she has opened herself stays open once it has a password.
        await play.PlayAsync(
            "update credential set must_change = 0 where member = '$member'",
            Handover,
            "member GET /api/desk"
        );
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public async Task An_officer_sees_hidden_names_after_a_first_code_but_not_after_a_reset(int isReset, bool sees)
    {
        await Play()
            .PlayAsync(
                "officer GET /api/me",
                "insert into privacy (member, audience, changed_at) values ('$member', 'Nobody', $now)",
                "update credential set code_until = 0 where member = '$officer'",
                $"insert into dues_request (id, member, kind, state, desk, since, quarters, barred, note, answer, at, issued_by, is_reset) values ('d-1', '$officer', 'Identity', 'Pending', 'b-one', '$today', 0, 'm-one4', '', '', $now, 'm-one4', {isReset})"
            );

        var roster = await (await _hub.CallerAsync(_hub.People["officer"])).GetAsync("/api/nodes/b-one/members");

        Assert.Equal(sees, roster.Json.GetRawText().Contains(_hub.People["member"], StringComparison.Ordinal));
    }

    private FlowPlay Play() => new(_hub) { Values = { ["branch"] = "b-one" } };

    private async Task<int> ChatMattersAsync(string who) =>
        (await _hub.Server.Services.GetRequiredService<WorklistService>().Read(await _hub.ActorAsync(_hub.People[who])))
            .Matters.Where(static it => it.Kind == WorkItemKind.Chat)
            .Sum(static it => it.Own);
}

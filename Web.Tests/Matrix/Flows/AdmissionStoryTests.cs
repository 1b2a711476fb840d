using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Tests.Organisation;

namespace Web.Tests.Matrix;

/// <summary>An applicant becomes a full member, while the clock moves on by years.</summary>
[Trait("Tier", "gate")]
public sealed class AdmissionStoryTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_applicant_becomes_a_full_member_and_both_dates_stand_everywhere(bool underCommittee)
    {
        FlowHub hub = underCommittee ? new SingleOfficerHub() : new OneBranchHub();
        await hub.InitializeAsync();
        try
        {
            await PlayAsync(hub, underCommittee);
        }
        finally
        {
            await hub.DisposeAsync();
        }
    }

    private static async Task PlayAsync(FlowHub hub, bool underCommittee)
    {
        var play = new FlowPlay(hub);
        await play.PlayAsync(
            "update member set category = 'Applicant', joined_on = null where id = '$member'",
            "update office set until = null",
            "insert into privacy (member, audience, changed_at) values ('$member', 'Nobody', $now)",
            """officer POST /api/members/$member/development {"step":"activist","day":"$today","evidence":"支委会"}"""
        );
        Pass(366);
        await play.PlayAsync(
            """officer POST /api/members/$member/development {"step":"candidate","day":"$today","evidence":"支委会"}""",
            """officer POST /api/members/$member/introducers {"introducers":["m-one2","m-one3"]}""",
            "top GET /api/nodes/b-one/admissions",
            "awaited = $.people.0.member",
            "top GET /api/members/$awaited/development",
            """top POST /api/members/$awaited/review {"day":"$today","evidence":"预审表"}""",
            "joined = $today"
        );
        await VoteAsync(
            "officer",
            "b-one",
            "branchMeeting",
            "admission",
            "表现良好",
            ["m-one0", "m-one2", "m-one3", "m-one4"]
        );

        // The approval comes in the fifth month.
        Pass(130);
        await ApproveAsync("等待政审材料");
        Assert.Equal(
            ("probationary", play.Values["joined"]),
            ((await FileAsync()).Text("stage"), (await FileAsync()).Text("joinedOn"))
        );

        await CorrectAndUndoAsync();

        Pass(366 - 130);
        await VoteAsync(
            "officer",
            "b-one",
            "branchMeeting",
            "conversion",
            "表现良好",
            ["m-one0", "m-one2", "m-one3", "m-one4"]
        );
        await ApproveAsync("");

        var (joined, file) = (
            DateOnly.Parse(play.Values["joined"], System.Globalization.CultureInfo.InvariantCulture),
            await FileAsync()
        );
        var (first, second) = ($"{joined:O}", $"{joined.AddYears(1):O}");
        Assert.Equal(("full", first, second), (file.Text("stage"), file.Text("joinedOn"), file.Text("confirmedOn")));
        var officer = await hub.CallerAsync(hub.People["officer"]);
        var row = Assert.Single((await officer.GetAsync("/api/nodes/b-one/people.csv")).Text.Split('\n'), static it =>
            it.Contains("党员one1", StringComparison.Ordinal)
        );
        Assert.Contains(first, row, StringComparison.Ordinal);
        Assert.Contains(second, row, StringComparison.Ordinal);
        var changes = await hub
            .Server.Services.GetRequiredService<Modules.Supervision.HandbookChanges>()
            .GetAll(
                (
                    await hub
                        .Server.Services.GetRequiredService<Platform.Organisation.IOrganisationStore>()
                        .Node("b-one", default)
                )!,
                new Modules.Supervision.HandbookSpan(joined, joined.AddYears(1))
            );
        Assert.Equal(
            [(joined, "入党"), (joined.AddYears(1), "转正")],
            changes.Where(it => it.Member == hub.People["member"]).Select(static it => (it.Day, it.What))
        );

        void Pass(int days)
        {
            hub.Server.Clock.Advance(TimeSpan.FromDays(days));
            hub.SignOut();
        }

        async Task<JsonElement> FileAsync() =>
            (await (await hub.CallerAsync(hub.People["member"])).GetAsync("/api/me/development")).Json;

        async Task CorrectAndUndoAsync()
        {
            var due = (await FileAsync()).Text("due");
            await play.PlayAsync(
                """top POST /api/members/$member/edit {"joined":"$today","was":{"joined":"$joined"},"reason":"录错了"}"""
            );
            Assert.Equal(play.Expand("$today"), (await FileAsync()).Text("since"));
            Assert.Equal(
                $"{HubCalendar.Usual.DateOf(hub.Server.Clock.GetUtcNow()).AddYears(1):O}",
                (await FileAsync()).Text("due")
            );

            await play.PlayAsync(
                "change = select id from roster_change where kind = 'Joined'",
                """top POST /api/roster/changes/$change/undo {"reason":"原来的是对的"}"""
            );
            Assert.Equal(due, (await FileAsync()).Text("due"));
        }

        async Task ApproveAsync(string reason)
        {
            if (underCommittee)
            {
                await play.PlayAsync(
                    "insert into office (member, node, role, since) select id, node, 'CommitteeMember', 0 from member where id in ('m-root1', 'm-root2') on conflict do nothing"
                );
                await VoteAsync(
                    "top",
                    "b-root",
                    "partyCommittee",
                    "approval",
                    reason,
                    ["m-root0", "m-root1", "m-root2"]
                );
                return;
            }

            const string Record =
                """top POST /api/members/$member/approval {"approved":true,"day":"$today","reference":"党复12号","reason":"REASON"}""";
            if (reason.Length > 0)
            {
                Assert.Equal(
                    "admission.late",
                    (await play.TryAsync(Record.Replace("REASON", "", StringComparison.Ordinal))).Rule
                );

                // Recorded, withdrawn as a mistake, and recorded again.
                await play.PlayAsync(
                    Record.Replace("REASON", reason, StringComparison.Ordinal),
                    "top GET /api/members/$member/decisions",
                    """top POST /api/members/$member/decisions/withdraw {"key":"$.decisions.0.key","reason":"录错了"}"""
                );
                Assert.Equal(
                    ("candidate", false),
                    ((await FileAsync()).Text("stage"), (await FileAsync()).TryGetProperty("joinedOn", out _))
                );
            }

            await play.PlayAsync(Record.Replace("REASON", reason, StringComparison.Ordinal));
            var listed = await (await hub.CallerAsync(hub.People["top"])).GetAsync("/api/outside-decisions");
            Assert.Single(listed.Json.GetProperty("decisions").EnumerateArray(), static it =>
                it.GetProperty("isWithdrawn").GetBoolean()
            );
        }

        async Task VoteAsync(string chair, string node, string type, string topic, string note, string[] voters)
        {
            (play.Values["first"], play.Values["second"]) = (voters[1], voters[2]);
            await play.PlayAsync(
                "g = g-$new",
                "first GET /api/me",
                "second GET /api/me",
                $$"""{{chair}} POST /api/gatherings {"id":"$g","node":"{{node}}","type":"{{type}}","topic":"发展党员","minutes":60}"""
            );
            await play.PlayAsync(
                voters.Select(it => $$"""{{chair}} POST /api/gatherings/$g/on-site {"member":"{{it}}","on":true}""")
            );
            var open =
                $$"""{{chair}} POST /api/gatherings/$g/votes {"id":"r-vote","topic":"{{topic}}","method":"paper","subject":"$member","note":"NOTE","scrutineers":["$first","$second"]}""";
            if (topic == "approval" && note.Length > 0)
            {
                Assert.Equal("admission.authority", (await play.TryAsync(open)).Rule);
                await play.PlayAsync("""top POST /api/nodes/b-root/admission-authority {"approves":true}""");
                Assert.Equal(
                    "admission.late",
                    (await play.TryAsync(open.Replace("NOTE", "", StringComparison.Ordinal))).Rule
                );
            }

            var ballots = voters.Length;
            await play.PlayAsync(
                open.Replace("NOTE", note, StringComparison.Ordinal),
                $$"""first POST /api/gatherings/$g/votes/r-vote/count {"issued":{{ballots}},"returned":{{ballots}},"valid":{{ballots}},"invalid":0,"lines":[{"ayes":{{ballots}},"noes":0,"abstentions":0}]}""",
                "version = select max(seq) from message where gathering = '$g'",
                """first POST /api/gatherings/$g/votes/r-vote/confirm {"version":$version}""",
                """second POST /api/gatherings/$g/votes/r-vote/confirm {"version":$version}""",
                $"""{chair} Close ["$g"]"""
            );
        }
    }
}

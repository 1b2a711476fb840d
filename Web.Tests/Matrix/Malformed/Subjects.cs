using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Core;
using Grains.Services;
using Grains.Study;
using Grains.Supervision;
using Storage;
using Web.Tests.Cases;
using Web.Tests.Gatherings;
using Web.Tests.Organisation;
using Web.Tests.Supervision;
using Web.Tests.Support;

namespace Web.Tests.Matrix.Malformed;

/// <summary>
/// Makes what an operation is about, where the matrix's scene lacks it or later operations need the scene's own.
/// </summary>
internal sealed class Subjects(Setting on)
{
    private const string Enterprise = $"/api/enterprises/{OrganisationScene.Enterprise}";

    private readonly DateOnly _today = HubCalendar.Usual.DateOf(on.Now);

    public Task MakeAsync() =>
        on.Operation.Path.Split('/').Skip(2).ToArray() switch
        {
            ["gatherings", _, "proposals", _] => ProposalAsync(),
            ["gatherings", _, "proposals" or "time" or "series" or "reply" or "cancel"] => PlanAsync(),
            ["joint-cases"] => TalkScene.SetAsync(on.Hub, static noun => noun == "/joint-cases/{id}"),
            ["agencies", _, "links"] => ContactAsync(),
            ["enterprises", _, "withdraw"] => DeclaredAsync(),
            ["ties", _, "end"] => TieAsync(),
            ["activities", _, "bid" or "jurors" or "jury" or "marks"] => ContestAsync(),
            ["nodes", _, "targets", "drop"] => TargetAsync(),
            ["nodes", _, "demonstrations", .. var step] when !on.Operation.Reads => DemonstrationAsync(
                isAwarded: step is not []
            ),
            ["me", "invitations", _] => InvitationAsync(),
            ["me", "talks", _, "deny"] => TalkAsync(),
            ["leavers", _, _] => LeaverAsync(),
            [_, "tokens", "{id}"] => TokenAsync(),
            ["admin", "settings", "undo"] => SavedSettingAsync(),
            ["agencies", _, ..] => on.Database.Execute(
                $"update agency set removed_at = null where id = {on.Scene.Requests.Agency}"
            ),
            ["enterprises", _, "end"] => EnterpriseAsync(),
            ["org", "nodes", _, "move" or "merge" or "dissolve"] => BranchAsync(),
            ["members", _, "code"] => MemberAsync(),
            ["mediations", _, "steps"] => MediationAsync(),
            ["enterprise-contact", "choice"] or ["selections", _, "decide"] => ShortlistAsync(),
            ["gatherings", _, "votes", _, "count" or "confirm"] => PaperVoteAsync(),
            ["gatherings", _, "votes"] when !on.Operation.Reads => MeetingAsync(),
            ["service-pools", _, "settle"] => PoolAsync(),
            ["study", "quiz", "answer"] => QuizAsync(),
            ["imports"] or ["setup", "roster"] when !on.Operation.Reads => CheckedRosterAsync(),
            [] when on.Operation.Row == "TakeBack" => ReflectionAsync(),
            _ => Task.CompletedTask,
        };

    private async Task PlanAsync() => on.Given["/id"] = await on.Hub.PlanAsync();

    private async Task ProposalAsync()
    {
        var (meeting, id) = (await on.Hub.PlanAsync(), Moves.NewId("a-"));
        await on.Database.Execute(
            $"""
            insert into agenda_proposal (id, gathering, member, title, at, state, answer)
            values ({id}, {meeting}, {Tenant.Member.Id}, '值班', {on.Now}, 'Open', '')
            """
        );
        (on.Given["/id"], on.Given["/proposal"]) = (meeting, id);
    }

    private async Task ContactAsync()
    {
        var (id, agency) = (Moves.NewId("ac-"), on.Scene.Requests.Agency);
        await on.Database.Execute($"update agency set removed_at = null where id = {agency}");
        await on.Database.Execute(
            $"insert into agency_contact (id, agency, name, phone, created_at) values ({id}, {agency}, '王', '', 0)"
        );
        on.Given["contact"] = id;
    }

    private async Task DeclaredAsync() =>
        on.Given["id"] = (
            await on.PostAsync(null, $"{Enterprise}/declare", new { name = Moves.NewId(), category = "full" })
        ).Text("id");

    private async Task TieAsync()
    {
        var id = Moves.NewId("i-");
        await on.Database.Execute($"delete from enterprise_tie");
        await on.Database.Execute(
            $"""
            insert into enterprise_tie (id, enterprise, member, kind, node, since, tied_by)
            values ({id}, {OrganisationScene.Enterprise}, {Tenant.Member.Id}, 'Instructor', {Tenant.Root}, {on.Now}, {Tenant.Officer.Id})
            """
        );
        on.Given["/id"] = id;
    }

    private async Task ContestAsync()
    {
        var (id, state) = (
            on.Scene.Activities.Id,
            on.Operation.Path.EndsWith("/bid", StringComparison.Ordinal) ? "Seeking" : "Judging"
        );
        await on.Database.Execute(
            $"update activity set node = {Tenant.Root}, state = {state}, way = 'Bid', due_at = {on.Now.AddDays(1)} where id = {id}"
        );
        await on.Database.Execute(
            $"insert into activity_bid (activity, node, text, at) values ({id}, {Tenant.Branch}, '方案', {on.Now})"
        );
        await on.Database.Execute(
            $"insert into activity_juror (activity, member) values ({id}, {Tenant.OffRoster.Id})"
        );
    }

    private async Task TargetAsync()
    {
        var id = Moves.NewId("o-");
        var node = (await on.Hub.AddSecretaryAsync()).Node;
        var target = new
        {
            id,
            measure = "registered",
            goal = 1000,
            until = _today.AddDays(90),
            source = "计划",
        };
        await on.PostAsync(null, $"/api/nodes/{node}/targets", target);
        (on.Given["/id"], on.Given["id"]) = (node, id);
    }

    private async Task DemonstrationAsync(bool isAwarded)
    {
        var (id, node, until) = (Moves.NewId("x-"), (await on.Hub.AddSecretaryAsync()).Node, _today.AddDays(90));
        await Merit.ConfirmAsync(on.Database, node, Tenant.OfficerAbove.Id);
        (on.Given["/id"], on.Given["id"], on.Given["until"]) = (node, id, $"{until.AddDays(1):O}");
        if (isAwarded)
        {
            var award = new
            {
                id,
                title = "示范支部",
                reason = "评选",
                programme = "1",
                until,
            };
            await on.PostAsync(null, $"/api/nodes/{node}/demonstrations", award);
        }
    }

    private async Task InvitationAsync()
    {
        var person = await on.Hub.AddSecretaryAsync();
        var member = person.Id;
        await on.Caller.SignInAsync(person.Number, Person.Password);
        await on.Database.Execute($"update member set relation = 'Unknown' where id = {member}");
        await on.PostAsync(Tenant.OfficerAbove, $"/api/members/{member}/invitation", new { target = Tenant.Elsewhere });
        await on.FindAsync($"select transfer from outreach where member = {member}");
    }

    private async Task TalkAsync()
    {
        var id = Moves.NewId("tk-");
        await on.Database.Execute($"delete from talk");
        await on.Database.Execute(
            $"""
            insert into talk (id, node, officer, member, day, at)
            values ({id}, {Tenant.Branch}, {Tenant.Officer.Id}, {Tenant.Member.Id}, {_today}, {on.Now})
            """
        );
        on.Given["/id"] = id;
    }

    private async Task LeaverAsync()
    {
        var who = await on.Hub.AddSecretaryAsync();
        await on.Database.Execute(
            $"insert into leaver (member, accepted, left_at, node) values ({who.Id}, 1, {on.Now}, {who.Node})"
        );
        (on.Given["/id"], on.Given["id"]) = (who.Id, Moves.NewId());
    }

    private async Task TokenAsync()
    {
        using var owner = await on.Hub.CallAsync(Tenant.Officer);
        await on.Database.Execute($"delete from api_token");
        using var program = await owner.ProgramAsync("read");
        await on.FindAsync($"select id from api_token");
    }

    private async Task SavedSettingAsync()
    {
        const string Key = "Room:MemberRate";
        Sql last = $"select coalesce(max(position), 0) from setting_change where name = {Key}";
        var seen = await on.Database.First<long>(last);
        await on.PostAsync(
            null,
            "/api/admin/settings",
            new
            {
                edits = new[]
                {
                    new
                    {
                        Key,
                        value = $"{seen + 10}",
                        seen,
                    },
                },
            }
        );
        on.Given["save"] = await on.Database.First<long>(last);
    }

    private async Task EnterpriseAsync()
    {
        var id = Moves.NewId("e-");
        await on.PostAsync(
            Tenant.OfficerAbove,
            "/api/enterprises",
            new
            {
                id,
                name = id,
                staff = 3,
                node = Tenant.Branch,
            }
        );
        on.Given["/id"] = id;
    }

    private async Task MemberAsync() => on.Given["/id"] = (await on.Hub.AddSecretaryAsync()).Id;

    private async Task BranchAsync() => on.Given["/id"] = (await on.Hub.AddSecretaryAsync()).Node;

    public async Task<string> MediationAsync()
    {
        var party = await on.Hub.AddSecretaryAsync();
        var raised = new
        {
            node = Tenant.Root,
            subject = "楼道堆物",
            text = "说过几次",
            own = "first",
            second = "邻居",
        };
        var id = (await on.PostAsync(party, "/api/mediations", raised)).Text("id");
        on.Given["/id"] = id;
        return id;
    }

    private async Task ShortlistAsync()
    {
        foreach (var part in Enum.GetValues<ScorePart>())
        {
            await on.Database.Execute(
                $"""
                insert into selection_score (application, part, score, given_by, at)
                values ({ContactScene.Id}, {part}, 80, {Tenant.OffRoster.Id}, {on.Now})
                """
            );
        }
    }

    private async Task MeetingAsync() => on.Given["/id"] = await VoteScene.SeatAsync(on.Hub);

    private async Task PaperVoteAsync()
    {
        await MeetingAsync();
        string[] scrutineers = [Tenant.Officer.Id, Tenant.Member.Id];
        var vote = new
        {
            id = VoteScene.Open,
            topic = "resolution",
            method = "paper",
            title = "预算",
            scrutineers,
        };
        await on.PostAsync(Tenant.Officer, $"/api/gatherings/{on.Given["/id"]}/votes", vote);
    }

    private async Task PoolAsync()
    {
        var service = Moves.NewId("sv-");
        var agency = await on.PostAsync(
            null,
            "/api/agencies",
            new
            {
                node = Tenant.Branch,
                kind = "agency",
                name = service,
            }
        );
        await on.Database.Execute(
            $"""
            insert into agency_service (id, agency, name, papers, usual_days, partners, created_at)
            values ({service}, {agency.Text("id")}, '装修', '', 3, '', 0)
            """
        );
        for (var nth = 0; nth < Pools.From; nth++)
        {
            var visitor = new
            {
                name = $"访客{nth}",
                phone = NewBranch.NewPhone(),
                code = Scene.NewReceipt(),
            };
            await on.PostAsync(
                null,
                "/api/service-requests",
                new
                {
                    service,
                    subject = "装修",
                    text = "加隔断",
                    visitor,
                }
            );
        }

        on.Given["/id"] = service;
    }

    private async Task QuizAsync()
    {
        var (id, member) = (Moves.NewId("q-"), Tenant.Member.Id);
        var body = JsonSerializer.Serialize(new QuizQuestion(id, "预备期多长？", ["一年", "两年"], 0, "见党章"));
        await on.Database.Execute(
            $"insert into quiz_question (id, item, body) values ({id}, {on.Scene.Study}, {body})"
        );
        await on.Database.Execute($"delete from quiz_answer where member = {member}");
        await on.Database.Execute(
            $"insert into quiz_answer (member, day, nth, question) values ({member}, {_today}, 1, {id})"
        );
        on.Given["day"] = $"{_today:O}";
    }

    private async Task CheckedRosterAsync()
    {
        var lines = await on.Caller.SendAsync(on.Request("POST", $"{on.Operation.Path}/check", Sending.Roster()));
        var report = JsonNode.Parse(lines.Text.Trim().Split('\n')[^1])!["report"]!;
        (on.Given["?hash"], on.Given["?tree"]) = (
            (string?)report["hash"],
            (string?)report["tree"] ?? new string('0', 64)
        );
    }

    private async Task ReflectionAsync()
    {
        using var socket = await HubSocket.OpenAsync(on.Hub.Origin, on.Caller.Token, on.Hub.Origin);
        var posted = await socket.InvokeAsync(
            "Post",
            $"\"{on.Scene.Study}\"",
            """{"clientId":"c-1","text":"学有所得"}"""
        );
        Assert.Equal("ok", HubSocket.OutcomeOf(posted));
        on.Given["seq"] = posted.GetProperty("seq").GetInt64();
    }
}

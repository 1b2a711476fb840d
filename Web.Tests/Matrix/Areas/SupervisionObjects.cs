using Modules.Supervision;
using Platform.Core;
using Web.Tests.Organisation;
using Web.Tests.Supervision;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class SupervisionObjects(Setting on)
{
    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["enterprise-contact", not "policy", ..] or ["enterprise-contact"] => ContactAsync(),
            ["applicant", ..] => ApplicantAsync(),
            ["selections", _, "decide"] => ShortlistAsync(),
            ["ties", _, "end"] => TieAsync(),
            ["nodes", _, "targets", "drop"] => TargetAsync(),
            ["nodes", _, "demonstrations", .. var step] when !on.Operation.Reads => DemonstrationAsync(
                isAwarded: step is not []
            ),
            ["me", "talks", _, "deny" or "note"] => TalkAsync(),
            ["rectifications", ..] => RectificationAsync(),
            ["past-entries", ..] => PastPostAsync(),
            ["self-reviews", ..] or ["me", "self-review", "withdraw"] => SelfReviewAsync(),
            _ => Task.CompletedTask,
        };

    private Task ContactAsync()
    {
        on.GiveKey("link", ContactFixture.Link);
        return on.Operation.Words is [_, "choice"] ? ShortlistAsync() : Task.CompletedTask;
    }

    private async Task ApplicantAsync()
    {
        var link = Moves.NewId("");
        var application = new
        {
            name = "赵新",
            phone = NewBranch.NewPhone(),
            statement = "经历",
            link,
        };
        await on.PostAsync(null, $"/api/vacancies/{ContactFixture.Id}/apply", application);
        on.GiveKey("link", link);
        on.Given["application"] = await on.Database.First<string>(
            $"select id from selection_application where name = '赵新'"
        );
    }

    private async Task ShortlistAsync()
    {
        foreach (var part in Enum.GetValues<ScorePart>())
        {
            await on.Database.Execute(
                $"""
                insert into selection_score (application, part, score, given_by, at)
                values ({ContactFixture.Id}, {part}, 80, {Tenant.OffRoster.Id}, {on.Now})
                """
            );
        }
    }

    private async Task TieAsync()
    {
        var id = Moves.NewId("i-");
        await on.Database.Execute($"delete from enterprise_tie");
        await on.Database.Execute(
            $"""
            insert into enterprise_tie (id, enterprise, member, kind, node, since, tied_by)
            values ({id}, {OrganisationFixture.Enterprise}, {Tenant.Member.Id}, 'Instructor', {Tenant.Root}, {on.Now}, {Tenant.Officer.Id})
            """
        );
        on.Given["/id"] = id;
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
            until = on.Today.AddDays(90),
            source = "计划",
        };
        await on.PostAsync(Tenant.OfficerAbove, $"/api/nodes/{node}/targets", target);
        (on.Given["/id"], on.Given["id"]) = (node, id);
    }

    private async Task DemonstrationAsync(bool isAwarded)
    {
        var (id, node, until) = (Moves.NewId("x-"), (await on.Hub.AddSecretaryAsync()).Node, on.Today.AddDays(90));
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
            await on.PostAsync(Tenant.OfficerAbove, $"/api/nodes/{node}/demonstrations", award);
        }
    }

    private async Task TalkAsync()
    {
        var id = Moves.NewId("tk-");
        await on.Database.Execute($"delete from talk");
        await on.Database.Execute(
            $"""
            insert into talk (id, node, officer, member, day, at)
            values ({id}, {Tenant.Branch}, {Tenant.Officer.Id}, {Tenant.Member.Id}, {on.Today}, {on.Now})
            """
        );
        on.Given["/id"] = id;
    }

    private async Task PastPostAsync()
    {
        var (id, until) = (Moves.NewId("pp-"), HubCalendar.Usual.At(new DateOnly(2025, 7, 1), TimeOnly.MinValue));
        await on.Database.Execute(
            $"""
            insert into past_post (id, member, node, role, since, until)
            values ({id}, {Tenant.Member.Id}, {Tenant.Branch}, 'Publicity', 0, {until})
            """
        );
        on.Given["/id"] = id;
    }

    private async Task RectificationAsync()
    {
        var id = Moves.NewId("rc-");
        await on.Database.Execute(
            $"""
            insert into rectification (id, node, year, problem, measure, member, due, state, result, at, assigned_at, version)
            values ({id}, {Tenant.Branch}, {on.Today.Year}, '问题', '措施', {Tenant.Member.Id}, {on.Today},
                'Open', '', {on.Now}, {on.Now}, 0)
            """
        );
        on.Given["/id"] = id;
    }

    private async Task SelfReviewAsync()
    {
        var (id, author) = (Moves.NewId("sr-"), Tenant.Member.Id);
        using var bytes = new MemoryStream(Pictures.Png(4, 4));
        var upload = new NewMedia(author, null, MediaPurpose.SelfReview, null, "image/png", 4, 4) { Name = "材料.png" };
        var file = await on.Get<MediaStore>().SaveAsync(upload, bytes);
        await on.Database.Execute($"delete from self_review");
        await on.Database.Execute(
            $"""
            insert into self_review (id, member, year, node, text, media, at)
            values ({id}, {author}, {on.Today.Year}, {Tenant.Branch}, '材料', {file.Id}, {on.Now})
            """
        );
        (on.Given["/id"], on.Given["year"]) = (id, on.Today.Year);
    }
}

using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Platform.Core;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Services;

/// <summary>
/// An activity that the branch hosts itself, a project of the committee that the branch has, and a stint of "member"
/// that the branch has confirmed. All share one id.
/// </summary>
public sealed record ActivityFixture(string Id, string Picture, DateTimeOffset Now)
{
    public static readonly ActivityFixture None = new("ac-none", "p-none", DateTimeOffset.UnixEpoch);
    private static readonly string[] Nouns = ["/api/activities", "/api/projects", "/api/volunteering"];
    private static readonly ProjectPlan Project = new("驿站", "共建", "", "", 10, []);

    private ActivityPlan Plan =>
        new(
            ActivityKind.Sharing,
            "分享会",
            "",
            "三号楼",
            false,
            [new("", Now.AddDays(1).ToUnixTimeMilliseconds(), Now.AddDays(2).ToUnixTimeMilliseconds(), 10)]
        );

    private StintFacts Facts => new(DateOnly.FromDateTime(Now.UtcDateTime), 120, true, Moves.Request());

    public static async Task<ActivityFixture> SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        if (!Nouns.Any(speaks))
        {
            return None;
        }

        var (id, now, member) = (Moves.NewId("ac-"), hub.Clock.GetUtcNow(), Tenant.Member.Id);
        using var bytes = new MemoryStream(Pictures.Png(8, 8));
        var picture = await hub
            .Services.GetRequiredService<MediaStore>()
            .SaveAsync(new NewMedia(Tenant.Officer.Id, id, MediaPurpose.Original, null, "image/png", 8, 8), bytes);
        var scene = new ActivityFixture(id, picture.Id, now);
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    ActivityService
                        .Insert(id, Tenant.Branch, scene.Plan, Tenant.Officer.Id, now)
                        .Must($"update activity set state = 'Open', way = 'Own' where id = {id}")
                        .Then(HostSearch.Insert(id, Tenant.Branch, HostState.Agreed, now))
                        .Must(
                            $"insert into activity_place (activity, member, choice, nth, placed, at) values ({id}, {member}, 0, 1, 1, {now})"
                        )
                        .Then(ProjectService.Insert(id, Tenant.Root, Project, now))
                        .Must($"update project set state = 'Running', unit = {Tenant.Branch} where id = {id}")
                        .Must($"insert into project_picture (media, project, seq) values ({picture.Id}, {id}, 0)")
                        .Then(Stints.Insert(id, member, Tenant.Branch, scene.Facts, Tenant.Officer.Id, now))
                )
        );
        return scene;
    }

    /// <summary>Null for a path that is about something else.</summary>
    public string? Target(string path) =>
        Nouns.Any(noun => path.StartsWith(noun, StringComparison.Ordinal))
            ? path.Replace("{id}", Id, StringComparison.Ordinal).Replace("{picture}", Picture, StringComparison.Ordinal)
            : null;

    public string Body(string row)
    {
        var (request, path) = (Moves.Request(), row.Split(' ')[1]);
        object body = path["/api".Length..] switch
        {
            "/activities" => new ProposeActivity(request, Tenant.Branch, Plan),
            "/activities/{id}" => new ChangeActivity(request, 0, Plan),
            "/activities/{id}/seek" => new SeekHost(request, HostingMode.Claim),
            "/projects" => new OfferProject(request, Tenant.Branch, Project),
            "/volunteering/stints" => new ReportStint(request, "b-none", Facts),
            "/volunteering/confirmations" => new EnterStints(request, Id, [Tenant.Member.Id], Facts),
            "/volunteering/quotas" => new SetQuota(request, Tenant.Branch, 0, 0, 2, "要点"),
            _ => new DeclineHosting(request, Tenant.Branch, "台风"),
        };
        return JsonSerializer.Serialize(body, ApiJson.Options);
    }
}

using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Study;

/// <summary>
/// A running class of the branch in which the member has a certificate, and a base with a visit. All share one id.
/// </summary>
public sealed record TrainingFixture(string Id, DateTimeOffset Now)
{
    public static readonly TrainingFixture None = new("tc-none", DateTimeOffset.UnixEpoch);
    private static readonly QuizQuestion[] Questions = [new("q", "对吗", ["对", "错"], 0, "见条例")];

    private ClassPlan Plan =>
        new(
            false,
            "培训班",
            "课程",
            "师资",
            "经费",
            "实施",
            "认证",
            10,
            false,
            [new(Now.ToUnixTimeMilliseconds(), Now.AddHours(3).ToUnixTimeMilliseconds())],
            0,
            30
        );

    public static async Task<TrainingFixture> SetAsync(HubServer hub)
    {
        var scene = new TrainingFixture($"tc-{Guid.NewGuid():N}", hub.Clock.GetUtcNow());
        var (id, now, member) = (scene.Id, scene.Now, Tenant.Member.Id);
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    Classes
                        .Insert(id, Tenant.Branch, ClassState.Open, scene.Plan, Questions, null, now)
                        .Must(
                            $"insert into training_enrolment (class, member, nth, placed, at) values ({id}, {member}, 1, 1, {now})"
                        )
                        .Must(
                            $"insert into training_attempt (class, member, nth, started_at, ends_at, answers) values ({id}, {member}, 0, {now}, {now.AddMinutes(30)}, '-')"
                        )
                        .Must(
                            $"insert into training_certificate (id, class, member, issued_at, expires_at) values ({id}, {id}, {member}, {now}, {now.AddYears(3)})"
                        )
                        .Must(
                            $"insert into training_base (id, node, name, address, about, hosts) values ({id}, {Tenant.Branch}, '基地', '3 号楼', '', '周岚')"
                        )
                        .Must(
                            $"insert into training_visit (id, base, starts_at, host, places) values ({id}, {id}, {now.AddDays(1)}, '周岚', 10)"
                        )
                )
        );
        return scene;
    }

    /// <summary>Null for a row that is not about training.</summary>
    public string? Body(string row)
    {
        var (request, member) = (Moves.Request(), Tenant.Member.Id);
        object? body = row.Split("/training/").ElementAtOrDefault(1) switch
        {
            null => null,
            "classes" or "classes/{id}" => new SaveClass(request, 1, Plan, Questions),
            "classes/{id}/attendance" => new CheckInByName(request, member, 0, true),
            "classes/{id}/cancel" => new CancelClass(request, "台风"),
            "classes/{id}/check-in" => new CheckInByCode(request, "wrong"),
            "classes/{id}/exam/answer" => new AnswerExam(request, 0, 0),
            "classes/{id}/places" => new SetClassPlaces(request, 20),
            "classes/{id}/remove" => new RemoveParticipant(request, member),
            "classes/{id}/revoke" => new RevokeCertificate(request, member, "替考"),
            "bases" or "bases/{id}" => new SaveBase(request, "基地", "3 号楼", "", ["周岚"]),
            "bases/{id}/visits" => new AddVisit(request, Now.AddDays(2).ToUnixTimeMilliseconds(), "周岚", 10),
            "visits/{id}/book" => new BookVisit(request, 1),
            "offers" => new OfferClass(request, Id, [member]),
            "exemptions" => new ExemptMember(request, member),
            _ => new TrainingRequest(request),
        };
        return body is null ? null : JsonSerializer.Serialize(body, ApiJson.Options);
    }
}

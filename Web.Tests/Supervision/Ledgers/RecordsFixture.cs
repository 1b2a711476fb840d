using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>
/// The committee's form, which waits for the branch; and the branch's published bulletin and waiting result, which both
/// name "member".
/// </summary>
public sealed record RecordsFixture(string Id = "none")
{
    public static async Task<RecordsFixture> SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        if (!speaks("/forms/") && !speaks("/bulletins/") && !speaks("/results/"))
        {
            return new RecordsFixture();
        }

        var (id, database, far) = (
            Moves.NewId("r-"),
            hub.Services.GetRequiredService<HubDatabase>(),
            hub.Clock.Now().AddYears(9)
        );
        await database.Execute(
            $"""
            insert into report_form (id, series, node, title, basis, purpose, period, figures, repeats, shown_at, due_at, told)
            values ({id}, {id}, {Tenant.Root}, '月报', '决定', '掌握情况', '2026-01', 'attendance', 0, {far}, {far}, 0)
            """
        );
        await database.Execute($"insert into report (form, node) values ({id}, {Tenant.Branch})");
        await database.Execute(
            $"insert into bulletin (id, node, period, title, words, version, edited_at, published_at) values ({id}, {Tenant.Branch}, '2026-Q1', '公开', '', 1, 0, 0)"
        );
        await database.Execute(
            $"insert into bulletin_name (bulletin, member, name, at) values ({id}, {Tenant.Member.Id}, {Tenant.Member.Name}, 0)"
        );
        await database.Execute(
            $"""
            insert into result (id, node, title, day, link, entered_by, at, due_at, state) values ({id}, {Tenant.Branch}, '成果', '2026-01-05', '', {Tenant.Spare.Id}, 0, {far}, 'Waiting')
            """
        );
        await database.Execute($"insert into result_person (result, member) values ({id}, {Tenant.Member.Id})");
        return new RecordsFixture(id);
    }

    public string? Target(string path) =>
        path.Split('/') switch
        {
            [_, _, "forms" or "bulletins" or "results", ..] => path.Replace("{id}", Id, StringComparison.Ordinal)
                .Replace("{branch}", Tenant.Branch, StringComparison.Ordinal),
            [_, _, "nodes", _, "figures", ..] =>
                $"{path.Replace("{id}", Tenant.Branch, StringComparison.Ordinal)}?period=2026-01&figure=attendance",
            _ => null,
        };

    public static string? Body(string row) =>
        row switch
        {
            "POST /api/nodes/{id}/handbooks" => $$"""{"requestId":"{{Moves.Request()}}","from":"1999-01-01"}""",
            "POST /api/me/work" => """{"keyBeforeJoining":false}""",
            "POST /api/bulletins/{id}/name" => """{"agreed":true}""",
            "POST /api/results" or "POST /api/results/{id}/decide" =>
                $$"""{"requestId":"{{Moves.Request()}}","state":"confirmed"}""",
            _ when row.Contains("/forms", StringComparison.Ordinal)
                    || row.Contains("/bulletins", StringComparison.Ordinal) =>
                $$"""{"requestId":"{{Moves.Request()}}","period":"2026-Q1"}""",
            _ => null,
        };
}

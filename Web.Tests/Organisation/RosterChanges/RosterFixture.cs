using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>For the matrix: a change about the activist that was declined, and an import into the branch that was undone.</summary>
internal static class RosterFixture
{
    private const string Id = "u-matrix";

    public static async Task SetAsync(HubServer hub)
    {
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute(
            $"""
            insert into roster_change (id, kind, state, needs, member, node, was, wanted, reason, made_by, at, changed_at)
            values ({Id}, 'Department', 'Declined', 'Second', {Tenant.Activist.Id}, {Tenant.Branch}, '', '车间', '',
                {Tenant.Officer.Id}, 0, 0) on conflict do nothing
            """
        );
        await database.Execute(
            $"""
            insert into roster_import (id, node, made_by, at, added, updated, enterprises, undone_at)
            values ({Id}, {Tenant.Branch}, {Tenant.Officer.Id}, 0, 0, 0, 0, 0) on conflict do nothing
            """
        );
    }

    public static string? Target(string path) =>
        path.StartsWith("/api/roster/", StringComparison.Ordinal)
            ? path.Replace("{id}", Id, StringComparison.Ordinal)
            : null;

    /// <summary>Each asks for what a rule refuses, so that the tenant stays as it is.</summary>
    public static string? Body(string row) =>
        row.StartsWith("POST /api/roster/", StringComparison.Ordinal)
        || row is "POST /api/members/{id}/edit" or "POST /api/members/{id}/transfer"
            ? $$"""{"requestId":"{{Moves.Request()}}"}"""
        : row == "POST /api/members/{id}/merge"
            ? $$"""{"requestId":"{{Moves.Request()}}","into":"{{Tenant.Activist.Id}}"}"""
        : null;
}

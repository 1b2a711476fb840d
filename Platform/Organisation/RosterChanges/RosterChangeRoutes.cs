using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>Officers correct the roster, confirm each other's changes and undo them.</summary>
[Tags("Roster changes")]
[OpenToUnconfirmed]
public sealed class RosterChangeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
            "/members/{id}/edit",
            async (string id, EditMember request, Acting by, RosterChangeService roster) =>
                Done(await roster.Edit(by, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/merge",
            async (string id, MergeMember request, Acting by, RosterChangeService roster) =>
                Done(await roster.Merge(by, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/branch",
            async (string id, CorrectBranch request, Acting by, RosterChangeService roster) =>
                Done(await roster.CorrectBranch(by, id, request))
        );
        api.MapLazyPost("/roster/group", async (AssignGroup request, Acting by, RosterChangeService roster) =>
            Done(await roster.Group(by, request))
        );
        api.MapLazyPost("/roster/end", async (EndMemberships request, Acting by, RosterChangeService roster) =>
            Done(await roster.End(by, request))
        );
        api.MapLazyPost("/roster/remove", async (RemoveMembers request, Acting by, RosterChangeService roster) =>
            Done(await roster.Remove(by, request))
        );
        api.MapLazyPost(
            "/roster/changes/{id}/decide",
            async (string id, DecideRosterChange request, Acting by, RosterDecisions decisions) =>
                Done(await decisions.Decide(by, id, request))
        );
        api.MapLazyPost(
            "/roster/changes/{id}/undo",
            async (string id, UndoRosterChange request, Acting by, RosterDecisions decisions) =>
                Done(await decisions.Undo(by, id, request))
        );
        api.MapLazyPost(
            "/roster/imports/{id}/undo",
            async (string id, UndoImport request, Acting by, ImportUndo imports) =>
                Done(await imports.Undo(by, id, request))
        );

        api.MapLazyGet("/me/roster-changes", async (Acting by, RosterChangeQueries changes) =>
                Answers.Ok(await changes.Own(by))
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/roster/waiting", (Acting by, RosterChangeReader reader) => reader.Waiting(by))
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
        api.MapLazyGet(
                "/nodes/{id}/roster-changes",
                (
                    string id,
                    string? member,
                    int? offset,
                    Acting by,
                    RosterChangeReader reader,
                    CancellationToken cancellation
                ) => reader.Changes(by, id, member, offset, cancellation)
            )
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
        api.MapLazyGet(
                "/nodes/{id}/former-members",
                (string id, int? offset, Acting by, RosterChangeReader reader, CancellationToken cancellation) =>
                    reader.Former(by, id, offset, cancellation)
            )
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
        api.MapLazyGet(
                "/nodes/{id}/imports",
                (string id, Acting by, RosterChangeReader reader, CancellationToken cancellation) =>
                    reader.Imports(by, id, cancellation)
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/roster/imports/{id}", (string id, Acting by, RosterChangeReader reader) =>
                reader.Preview(by, id)
            )
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
    }

    private static Answer<RosterOutcome> Done(CommandOutcome outcome) =>
        outcome.Refusal is { } refusal ? refusal : RosterOutcome.Parse(outcome.Result);
}

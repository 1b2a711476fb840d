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
            async (string id, EditMember request, Acting acting, RosterChangeService roster) =>
                Done(await roster.Edit(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/merge",
            async (string id, MergeMember request, Acting acting, RosterChangeService roster) =>
                Done(await roster.Merge(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/branch",
            async (string id, CorrectBranch request, Acting acting, RosterChangeService roster) =>
                Done(await roster.CorrectBranch(acting, id, request))
        );
        api.MapLazyPost("/roster/group", async (AssignGroup request, Acting acting, RosterChangeService roster) =>
            Done(await roster.Group(acting, request))
        );
        api.MapLazyPost("/roster/end", async (EndMemberships request, Acting acting, RosterChangeService roster) =>
            Done(await roster.End(acting, request))
        );
        api.MapLazyPost("/roster/remove", async (RemoveMembers request, Acting acting, RosterChangeService roster) =>
            Done(await roster.Remove(acting, request))
        );
        api.MapLazyPost(
            "/roster/changes/{id}/decide",
            async (string id, DecideRosterChange request, Acting acting, RosterDecisions decisions) =>
                Done(await decisions.Decide(acting, id, request))
        );
        api.MapLazyPost(
            "/roster/changes/{id}/undo",
            async (string id, UndoRosterChange request, Acting acting, RosterDecisions decisions) =>
                Done(await decisions.Undo(acting, id, request))
        );
        api.MapLazyPost(
            "/roster/imports/{id}/undo",
            async (string id, UndoImport request, Acting acting, ImportUndo imports) =>
                Done(await imports.Undo(acting, id, request))
        );

        api.MapLazyGet("/me/roster-changes", async (Acting acting, RosterChangeQueries changes) =>
                Answers.Ok(await changes.Own(acting))
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/roster/waiting", (Acting acting, RosterChangeReader reader) => reader.Waiting(acting))
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
        api.MapLazyGet(
                "/nodes/{id}/roster-changes",
                (
                    string id,
                    string? member,
                    int? offset,
                    Acting acting,
                    RosterChangeReader reader,
                    CancellationToken cancellation
                ) => reader.Changes(acting, id, member, offset, cancellation)
            )
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
        api.MapLazyGet(
                "/nodes/{id}/former-members",
                (string id, int? offset, Acting acting, RosterChangeReader reader, CancellationToken cancellation) =>
                    reader.Former(acting, id, offset, cancellation)
            )
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
        api.MapLazyGet(
                "/nodes/{id}/imports",
                (string id, Acting acting, RosterChangeReader reader, CancellationToken cancellation) =>
                    reader.Imports(acting, id, cancellation)
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/roster/imports/{id}", (string id, Acting acting, RosterChangeReader reader) =>
                reader.Preview(acting, id)
            )
            .Shows(Shown.Roster | Shown.Office, MemberActions.Look, "changes");
    }

    private static Answer<RosterOutcome> Done(CommandOutcome outcome) =>
        outcome.Refusal is { } refusal ? refusal : RosterOutcome.Parse(outcome.Result);
}

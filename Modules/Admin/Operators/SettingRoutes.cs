namespace Modules.Admin;

/// <summary>设置: every setting with its source, and the console's own values.</summary>
[Tags("Admin")]
internal sealed class SettingRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        var system = api.MapAdmin(Duty.System);
        system.MapLazyGet("/settings", static async (SettingService settings, CancellationToken cancellation) =>
            Answers.Ok(await settings.List(cancellation))
        );
        system.MapLazyPost(
            "/settings",
            static async (SaveSettings request, Operating caller, SettingService settings) =>
                Answers.Done(await settings.Save(caller.Operator.Id, request))
        );
        system.MapLazyPost(
            "/settings/undo",
            static async (UndoSettings request, Operating caller, SettingService settings) =>
                Answers.Done(await settings.Undo(caller.Operator.Id, request))
        );
    }
}

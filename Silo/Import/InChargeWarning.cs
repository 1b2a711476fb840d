using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Silo.Import;

/// <summary>
/// Warns where an import leaves the top organisation without anybody who can appoint officers or give codes.
/// </summary>
internal static class InChargeWarning
{
    /// <param name="plan">Written already, or only checked.</param>
    public static async Task ShowAsync(HubDatabase database, RosterPlan plan, TextWriter error, bool chinese)
    {
        var (id, name) =
            plan.Nodes.FirstOrDefault(static it => it.Parent is null) is { } founded ? (founded.Id, founded.Name)
            : await Secretaries.Leaderless(database, ProcessClock.Current.GetUtcNow()) is { } root
                ? (root.Id, root.Name)
            : default;
        if (
            id is not null
            && !plan.Offices.Any(it => it.Node == id && it.Role is Role.Secretary or Role.Deputy or Role.Organisation)
        )
        {
            await error.WriteLineAsync(
                chinese
                    ? $"注意：{name}没有书记、副书记或组织委员，还没有人能管理。导入后请任命一位书记：hub appoint 姓名"
                    : $"warning: nobody is in charge of {name}: it has no secretary, deputy or organisation officer. "
                        + "After the import, appoint a secretary with: hub appoint NAME"
            );
        }
    }
}

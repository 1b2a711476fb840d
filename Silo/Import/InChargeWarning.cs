using Grains.Offices;
using Storage;

namespace Silo.Import;

/// <summary>Warns after an import that has left the top organisation without anybody who can appoint officers or give codes.</summary>
internal static class InChargeWarning
{
    public static async Task ShowAsync(HubDatabase database, TextWriter error, bool chinese)
    {
        if (await Secretaries.Leaderless(database, TimeProvider.System.GetUtcNow()) is { } name)
        {
            await error.WriteLineAsync(chinese
                ? $"hub: 注意：{name}没有书记、副书记或组织委员，还没有人能管理。请任命一位书记：hub appoint 姓名"
                : $"hub: warning: nobody is in charge of {name}: it has no secretary, deputy or organisation officer. "
                    + "Appoint a secretary with: hub appoint NAME");
        }
    }
}

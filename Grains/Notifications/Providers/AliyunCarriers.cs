using System.Text.Json.Nodes;

namespace Grains.Notifications;

/// <summary>
/// A 签名 that 阿里云 has approved works only with the carriers that have registered it. The values are those of
/// GetSmsSignResponseBody in its SDK.
/// </summary>
internal static class AliyunCarriers
{
    /// <param name="sign">The answer to GetSmsSign.</param>
    public static Tried Judge(JsonNode sign)
    {
        var carriers = (sign["SignIspRegisterDetailList"]?.AsArray() ?? [])
            .OfType<JsonNode>()
            .Select(static it => (Name: NameOf($"{it["OperatorCode"]}"), Status: $"{it["RegisterStatus"]}"))
            .Where(static it => it.Status is not ("1" or "3"))
            .ToList();
        var states = string.Join(", ", carriers.Select(static it => $"{it.Name} ({StateOf(it.Status)})"));
        var finding = $"the signature in Sms:Sign is approved, but not registered (报备) with {states}";
        return carriers.Count == 0 ? Tried.Well
            : carriers.Exists(static it => it.Status is "0" or "2" or "-2") ? new Tried(finding)
            : new Tried(null, finding);
    }

    private static string NameOf(string code) =>
        code switch
        {
            "mobile" => "中国移动",
            "unicom" => "中国联通",
            "telecom" => "中国电信",
            _ => "another carrier",
        };

    private static string StateOf(string status) =>
        status switch
        {
            "0" => "failed",
            "2" => "lapsed after six months without an SMS",
            "-1" => "under way",
            "-2" => "not applied for",
            _ => "state unknown",
        };
}

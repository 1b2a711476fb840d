using System.Security.Cryptography;
using System.Text;

namespace Grains.VirtualBranches;

/// <summary>
/// One version of a text that members of virtual branches sign. Document names are stored, so never change one.
/// </summary>
/// <param name="Signed">Whether the requesting member has signed this version or a later one.</param>
[method: ExplicitConstructor]
public sealed record SignedText(
    string Document,
    long Version,
    string TitleZh,
    string TitleEn,
    string TextZh,
    string TextEn,
    string Sha256,
    long EffectiveAt,
    bool Signed
)
{
    /// <summary>The rules (虚拟党支部成立规则), which every member of a virtual branch signs.</summary>
    public const string Rules = "virtual-rules";

    /// <summary>The pledge (虚拟党支部书记公约), which its secretary signs.</summary>
    public const string Pledge = "virtual-pledge";

    /// <summary>
    /// Returns the hash that a signature records: SHA-256 of the Chinese text, a line feed and the English text in
    /// UTF-8, as lower-case hex.
    /// </summary>
    public static string Hash(string zh, string en) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{zh}\n{en}")));
}

namespace Platform.Core;

/// <summary>A text for operators, in both languages.</summary>
public sealed record Bilingual(string Zh, string En);
